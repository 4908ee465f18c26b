import { Idiomorph } from "idiomorph";

/** What the server tells whenever something changes. */
interface View {
  readonly isGoingOn: boolean;
  /** Markup of the run; the server wrote it, with all names escaped. */
  readonly live: string;
  /** Another one after every change of the results. */
  readonly resultsVersion: string;
}

const token = new URLSearchParams(location.search).get("token") ?? "";
const form = place("choices") as HTMLFormElement;
const start = place("start") as HTMLButtonElement;
const stop = place("stop") as HTMLButtonElement;
let resultsVersion: string | undefined;
let choiceCount = 0;

function place(id: string): HTMLElement {
  const found = document.getElementById(id);
  if (found === null) throw new Error(`the page has no ${id}`);
  return found;
}

/** Puts markup of the server in a place. What is unfolded, scrolled or chosen there stays so. */
function show(id: string, markup: string): void {
  void Idiomorph.morph(place(id), markup, {
    morphStyle: "innerHTML",
    ignoreActiveValue: true,
    callbacks: { beforeAttributeUpdated: (name: string) => name !== "open" },
  });
}

/** Asks the server, and gives what it says. A refusal is an error with its reason. */
async function ask(path: string, body?: unknown): Promise<string> {
  const headers = { Authorization: `Bearer ${token}` };
  const posted = { method: "POST", body: JSON.stringify(body) };
  const answer = await fetch(path, { headers, ...(body !== undefined && posted) }).catch(() => {
    throw new Error("The server is not responding.");
  });
  const text = await answer.text();
  if (answer.ok) return text;
  throw new Error(text.startsWith("{") ? (JSON.parse(text) as { why: string }).why : text);
}

/** Does what the user wants. Where that is not possible, the place `where` says why. */
async function attempt(action: () => Promise<void>, where = "problem"): Promise<void> {
  place("problem").textContent = "";
  try {
    await action();
  } catch (error) {
    place(where).textContent = (error as Error).message;
  }
}

async function refresh(): Promise<void> {
  const page = await ask(`/${location.search}`);
  const fresh = new DOMParser().parseFromString(page, "text/html");
  const comparison = fresh.getElementById("comparison");
  // What was compared stays as long as the result does.
  if (comparison && fresh.getElementById("shown")?.dataset["id"] === place("shown").dataset["id"]) {
    comparison.innerHTML = place("comparison").innerHTML;
  }
  show("result", fresh.getElementById("result")?.innerHTML ?? "");
}

function see(view: View): void {
  const hadFocus = document.activeElement === (view.isGoingOn ? start : stop);
  place("connection").textContent = "";
  start.disabled = view.isGoingOn;
  stop.hidden = !view.isGoingOn;
  if (hadFocus) (view.isGoingOn ? stop : start).focus();
  show("live", view.live);
  if (view.resultsVersion === resultsVersion) return;
  // The page came with the results of now.
  if (resultsVersion !== undefined) void attempt(refresh);
  resultsVersion = view.resultsVersion;
}

function chosen(): object {
  const data = new FormData(form);
  const numberOf = (name: string): number | null => Number(data.get(name)) || null;
  const latencyMs = numberOf("latency");
  return {
    latency: latencyMs && `${latencyMs}ms`,
    ...{ strategies: data.getAll("strategies"), scenarios: data.getAll("scenarios") },
    ...{ rounds: numberOf("rounds"), seconds: numberOf("seconds"), watch: data.has("watch") },
  };
}

/** Beside the button, of the last choice: how long it takes, or what is missing. */
async function tellLength(): Promise<void> {
  choiceCount += 1;
  const count = choiceCount;
  const words = await ask("/api/length", chosen()).catch(({ message }: Error) => message);
  if (count === choiceCount) place("length").textContent = words;
}

form.addEventListener("submit", (event) => {
  event.preventDefault();
  // What has it now may be folded in soon.
  start.focus();
  void attempt(async () => {
    await ask("/api/run", chosen());
    // What it finds is shown, in place of the choices and of an older result.
    place("choose").removeAttribute("open");
    history.replaceState(null, "", `/?token=${token}`);
  });
});
form.addEventListener("click", ({ target }) => {
  if (!(target instanceof HTMLButtonElement) || target.type !== "button") return;
  for (const box of form.querySelectorAll<HTMLInputElement>("input[value][type=checkbox]")) {
    box.checked = target.value === "all";
  }
  void tellLength();
});
form.addEventListener("input", () => void tellLength());
// It is told before the form is as it was.
form.addEventListener("reset", () => setTimeout(tellLength));
stop.addEventListener("click", () => void attempt(async () => void (await ask("/api/stop", {}))));
place("result").addEventListener("change", ({ target }) => {
  void attempt(async () => {
    const file = target instanceof HTMLInputElement ? target.files?.[0] : undefined;
    const id = (target as HTMLSelectElement).value;
    const before = file === undefined ? { id } : { name: file.name, text: await file.text() };
    const after = place("shown").dataset["id"];
    show("comparison", id === "" ? "" : await ask("/api/compare", { before, after }));
  }, "comparison");
});

const stream = new EventSource(`/api/events?token=${encodeURIComponent(token)}`);
stream.addEventListener("view", ({ data }) => see(JSON.parse(data) as View));
stream.addEventListener("error", () => {
  start.disabled = true;
  // Another server may have others.
  resultsVersion = "";
  place("connection").textContent =
    stream.readyState === EventSource.CLOSED
      ? "This URL has expired. Open the URL that the server printed most recently."
      : "The connection was lost. Completed results are saved, and this page reconnects when the server restarts.";
});
