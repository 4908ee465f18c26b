import { Idiomorph } from "idiomorph";
import { persistValues } from "./form-storage.ts";

/** The state that the server sends after every change. */
interface View {
  readonly isRunning: boolean;
  /** HTML for the current run. The server has escaped all names in it. */
  readonly live: string;
  /** Changes whenever the results change. */
  readonly resultsVersion: string;
}

const token = new URLSearchParams(location.search).get("token") ?? "";
/** Null if the scenarios cannot run on the user's backends. */
const scenarioForm = document.querySelector<HTMLFormElement>("#choices");
const workloadForm = element("workload") as HTMLFormElement;
/** Names and locations, without secrets. After a restart on the same port, a name such as "redis #2" can mean another server. */
const offeredBackends = workloadForm.querySelector("fieldset")?.textContent ?? "";
const start = element("start") as HTMLButtonElement;
const stop = element("stop") as HTMLButtonElement;
let resultsVersion: string | undefined;

function element(id: string): HTMLElement {
  const found = document.getElementById(id);
  if (found === null) throw new Error(`the page has no ${id}`);
  return found;
}

/** Replaces an element's content, and preserves expanded sections, scroll positions and input values. */
function show(id: string, markup: string): void {
  void Idiomorph.morph(element(id), markup, {
    morphStyle: "innerHTML",
    ignoreActiveValue: true,
    callbacks: { beforeAttributeUpdated: (name: string) => name !== "open" },
  });
}

/** Sends a request and returns the response body. Throws the server's error message on failure. */
async function send(path: string, body?: unknown): Promise<string> {
  const headers = { Authorization: `Bearer ${token}` };
  const posted = { method: "POST", body: JSON.stringify(body) };
  const response = await fetch(path, { headers, ...(body !== undefined && posted) }).catch(() => {
    throw new Error("The server is not responding.");
  });
  const text = await response.text();
  if (response.ok) return text;
  throw new Error(text.startsWith("{") ? (JSON.parse(text) as { why: string }).why : text);
}

/** Runs a user action, and shows any error in the element with the id `where`. */
async function attempt(action: () => Promise<void>, where = "problem"): Promise<void> {
  element("problem").textContent = "";
  try {
    await action();
  } catch (error) {
    element(where).textContent = (error as Error).message;
  }
}

async function refresh(): Promise<void> {
  const page = await send(`/${location.search}`);
  const fresh = new DOMParser().parseFromString(page, "text/html");
  const comparison = fresh.getElementById("comparison");
  // Keep the comparison while the same result is shown.
  if (
    comparison &&
    fresh.getElementById("shown")?.dataset["id"] === element("shown").dataset["id"]
  ) {
    comparison.innerHTML = element("comparison").innerHTML;
  }
  show("result", fresh.getElementById("result")?.innerHTML ?? "");
}

function allowStart(isAllowed: boolean): void {
  for (const button of document.querySelectorAll<HTMLButtonElement>("button.start")) {
    button.disabled = !isAllowed;
  }
}

function applyView(view: View): void {
  const hadFocus = document.activeElement === (view.isRunning ? start : stop);
  element("connection").textContent = "";
  allowStart(!view.isRunning);
  stop.hidden = !view.isRunning;
  if (hadFocus) (view.isRunning ? stop : start).focus();
  show("live", view.live);
  if (view.resultsVersion === resultsVersion) return;
  // The first view needs no refresh, because the page was rendered with the current results.
  if (resultsVersion !== undefined) void attempt(refresh);
  resultsVersion = view.resultsVersion;
}

function workloadSelection(): object {
  const values = Array.from(workloadForm.querySelectorAll("input"))
    .filter(({ name, value }) => name !== "backends" && value !== "")
    .map((input) => [input.name, input.type === "checkbox" ? input.checked : input.valueAsNumber]);
  const backends = new FormData(workloadForm).getAll("backends");
  return { workload: { ...Object.fromEntries(values), backends } };
}

function scenarioSelection(form: HTMLFormElement): object {
  const data = new FormData(form);
  const numberOf = (name: string): number | null => Number(data.get(name)) || null;
  const latencyMs = numberOf("latency");
  return {
    latency: latencyMs && `${latencyMs}ms`,
    strategies: data.getAll("strategies"),
    scenarios: data.getAll("scenarios"),
    rounds: numberOf("rounds"),
    seconds: numberOf("seconds"),
    watch: data.has("watch"),
  };
}

/** Makes a form start a run, and show the duration of its latest selection, or the validation error, in `status`. */
function connect(form: HTMLFormElement, selection: () => object, status: HTMLElement): void {
  persistValues(form, offeredBackends);
  let choiceCount = 0;
  const showDuration = async (): Promise<void> => {
    choiceCount += 1;
    const count = choiceCount;
    const response = await send("/api/length", selection()).catch((error: Error) => error);
    if (count !== choiceCount) return;
    status.textContent = response instanceof Error ? response.message : response;
    status.classList.toggle("invalid", response instanceof Error);
  };
  form.addEventListener("input", () => {
    element("problem").textContent = "";
    void showDuration();
  });
  // The reset event fires before the form's values are reset.
  form.addEventListener("reset", () => setTimeout(showDuration));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    // The focused element may be inside the form, which is about to be collapsed.
    start.focus();
    void attempt(async () => {
      await send("/api/run", selection());
      // Collapse the form and deselect any older result, so that the new result is shown.
      document.getElementById("choose")?.removeAttribute("open");
      history.replaceState(null, "", `/?token=${token}`);
    });
  });
  void showDuration();
}

connect(workloadForm, workloadSelection, element("workload-length"));
if (scenarioForm) connect(scenarioForm, () => scenarioSelection(scenarioForm), element("length"));
scenarioForm?.addEventListener("click", ({ target }) => {
  if (!(target instanceof HTMLButtonElement) || target.type !== "button") return;
  for (const box of scenarioForm.querySelectorAll<HTMLInputElement>(
    "input[value][type=checkbox]",
  )) {
    box.checked = target.value === "all";
  }
  scenarioForm.dispatchEvent(new Event("input"));
});
stop.addEventListener("click", () => void attempt(async () => void (await send("/api/stop", {}))));
element("result").addEventListener("change", ({ target }) => {
  void attempt(async () => {
    const file = target instanceof HTMLInputElement ? target.files?.[0] : undefined;
    const id = (target as HTMLSelectElement).value;
    const before = file === undefined ? { id } : { name: file.name, text: await file.text() };
    const after = element("shown").dataset["id"];
    show("comparison", id === "" ? "" : await send("/api/compare", { before, after }));
  }, "comparison");
});

const stream = new EventSource(`/api/events?token=${encodeURIComponent(token)}`);
stream.addEventListener("view", ({ data }) => applyView(JSON.parse(data) as View));
stream.addEventListener("error", () => {
  allowStart(false);
  // Force a refresh after reconnecting, because a new server may have different results.
  resultsVersion = "";
  element("connection").textContent =
    stream.readyState === EventSource.CLOSED
      ? "This URL has expired. Open the URL that the server printed most recently."
      : "The connection was lost. Completed results are saved, and this page reconnects when the server restarts.";
});
