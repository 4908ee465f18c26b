import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import type { ScenarioResult } from "../src/scenarios/run/scenario-result.ts";
import { expectAccessible, openBrowser } from "./browser.ts";
import { firstFigure, published } from "./published.ts";
import { phase, runScenarios, stop } from "./web-app.ts";
import { WebProcess } from "./web-process.ts";

/** A generous timeout for a busy machine. */
const WAIT_MS_MAX = 60_000;
const TEST_MS_MAX = 2 * WAIT_MS_MAX;

/** The shortest useful run: two in-process locks and one variant. */
const SHORT = { scenarios: ["local"], rounds: "3", seconds: "0.02" };
/** A run that lasts until the test stops it. */
const LONG = { scenarios: ["local", "waiters"], rounds: "1000", seconds: "0.1" };

interface Selection {
  readonly scenarios: readonly string[];
  readonly rounds: string;
  readonly seconds: string;
  readonly watch?: boolean;
}

let browser: Browser;
let folder: string;
let server: WebProcess;
let page: Page;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "holdfast-web-"));
  browser = await openBrowser();
  server = await WebProcess.start(folder);
  page = await openPage();
}, TEST_MS_MAX);

/** A run left over from one test would block the next test. */
afterEach(async () => {
  if (await page.getByRole("button", { name: "Stop" }).isVisible()) await stop(page);
});

afterAll(async () => {
  await browser?.close();
  await server?.end();
  await rm(folder, { recursive: true, force: true });
}, TEST_MS_MAX);

/** Opens the page in a new browser context. */
async function openPage(): Promise<Page> {
  const context = await browser.newContext({ reducedMotion: "reduce" });
  context.setDefaultTimeout(WAIT_MS_MAX);
  const opened = await context.newPage();
  await opened.goto(server.url);
  await startOf(opened).waitFor();
  return opened;
}

function startOf(on: Page): Locator {
  return on.getByRole("button", { name: "Measure this workload" });
}

function scenarioStartOf(on: Page): Locator {
  return on.getByRole("button", { name: "Run the scenarios" });
}

/** Fills in the form and starts a run. */
async function run(
  on: Page,
  { scenarios, rounds, seconds, watch = false }: Selection,
): Promise<void> {
  const fold = on.locator("#choose");
  if ((await fold.getAttribute("open")) === null) await fold.locator("summary").click();
  await on.getByLabel("Monitor locks").setChecked(watch);
  await runScenarios(on, ["memory", "async-mutex", ...scenarios], { rounds, seconds });
}

/** Clicks a download link and returns the path of the file. */
async function downloaded(on: Page, link: string): Promise<string> {
  const download = on.waitForEvent("download");
  await on.getByRole("link", { name: link }).click();
  return (await download).path();
}

test("the page shows the published results before any local run", async () => {
  await page.getByRole("figure", { name: "p99 wait with Holdfast" }).waitFor();
  await page.getByRole("link", { name: /\d+ strategies/ }).click();
  const summary = page.getByRole("article").first();
  await summary.getByText(`Holdfast: ${firstFigure}`).waitFor();
  await summary.getByRole("img", { name: `Holdfast: ${firstFigure}` }).waitFor();
  expect(await page.locator("#shown").textContent()).toContain(
    `with Holdfast ${published.versions["@holdfast/core"]}.`,
  );
  await page.getByRole("heading", { name: "Published example" }).waitFor();
  expect(await page.getByText("Not publishable").count()).toBe(0);
  // The form is collapsed by default.
  expect(await page.locator("#choose").getByRole("checkbox").count()).toBe(0);
});

test("the estimated duration follows the selection", async () => {
  const shows = (text: RegExp) => page.locator("#length", { hasText: text }).waitFor();
  await page.locator("#choose summary").click();
  await shows(/^takes \d+ min or more$/);
  const usual = await page.locator("#length").textContent();
  await page.getByRole("button", { name: "Select none" }).click();
  await shows(/^choose at least one strategy$/);
  await page.locator('#choose input[value="memory"]').check();
  await shows(/^choose at least one scenario$/);
  await page.locator('#choose input[value="local"]').check();
  await shows(/^takes \d+ s or more$/);
  await page.locator("#choose").getByLabel("Added latency").fill("2");
  await shows(/^--latency applies to none/);
  await page.locator('#choose input[value="redis-ioredis"]').check();
  await shows(/^takes \d+ s or more$/);
  await page.getByRole("button", { name: "Defaults" }).click();
  await page.locator("#length", { hasText: usual ?? "" }).waitFor();
  await page.locator("#choose summary").click();
});

test(
  "the start button starts a run, and the stop button stops it",
  async () => {
    await startOf(page).click();
    await phase(page, "Measuring");
    expect(await startOf(page).isDisabled()).toBe(true);
    await stop(page);
    // No round finished, so the published workload is shown.
    await page.getByRole("heading", { name: "Published example" }).waitFor();
    await page.getByRole("figure", { name: "p99 wait with Holdfast" }).waitFor();
  },
  TEST_MS_MAX,
);

describe("a run on the page", () => {
  test(
    "finishes, and its result can be viewed, downloaded and compared",
    async () => {
      await run(page, SHORT);
      await phase(page, "Measuring");
      await phase(page, "Finished");
      await page.locator("summary", { hasText: /^local · 1 process/ }).click();
      const table = page.getByRole("table").filter({ hasText: "acquired /s" });
      const headings = table.first().getByRole("rowheader");
      expect(await headings.allTextContents()).toEqual(["memory", "async-mutex"]);
      const whole = await readFile(await downloaded(page, "Download HTML"), "utf8");
      expect(whole).toMatch(/^<!doctype html>[\s\S]*async-mutex[\s\S]*<\/html>\s*$/);
      const file = await downloaded(page, "Download JSON");
      const report = JSON.parse(await readFile(file, "utf8")) as ScenarioResult;
      expect(report).toMatchObject({ complete: true, notForGating: true });
      expect(report.flags).toEqual([
        "--strategies",
        "memory,async-mutex",
        "--scenarios",
        "local",
        "--rounds",
        "3",
        "--seconds",
        "0.02",
      ]);
      await page.getByLabel("or with a file").setInputFiles(file);
      // A result does not differ from itself.
      await page.locator("#comparison", { hasText: /0 of \d+ ratios and counts/ }).waitFor();
    },
    TEST_MS_MAX,
  );

  test(
    "can be compared with the previous run",
    async () => {
      await run(page, SHORT);
      await phase(page, "Measuring");
      await phase(page, "Finished");
      const older = page.getByLabel("Compare with");
      // The options are "none", the previous result and the published result.
      await expect.poll(() => older.getByRole("option").count(), { timeout: WAIT_MS_MAX }).toBe(3);
      await older.selectOption({ index: 1 });
      await page.locator("#comparison", { hasText: /of \d+ ratios and counts/ }).waitFor();
    },
    TEST_MS_MAX,
  );

  test(
    "is visible after a reload and in a second page, which can stop it",
    async () => {
      await run(page, LONG);
      await phase(page, "Measuring: local");
      const other = await openPage();
      await phase(other, "Measuring: local");
      expect(await startOf(other).isDisabled()).toBe(true);
      await page.reload();
      await phase(page, "Measuring: local");
      await stop(other);
      await phase(page, "Stopped");
      expect(await startOf(page).isEnabled()).toBe(true);
      await other.context().close();
      // The unfinished round is discarded.
      await page.getByText("Interrupted: only finished rounds are shown.").waitFor();
    },
    TEST_MS_MAX,
  );
});

test(
  "lock monitoring shows the holder, token, remaining time and waiters",
  async () => {
    await run(page, { scenarios: ["contended"], rounds: "1000", seconds: "0.3", watch: true });
    const row = page.locator("#locks tbody tr", { hasText: /^bench:memory:\d+memory/ });
    const host = hostname();
    await expect
      .poll(() => row.first().allInnerTexts(), { timeout: WAIT_MS_MAX })
      .toEqual([
        expect.stringMatching(/^bench:memory:\d+\tmemory\t.*\d+.*\t\d+\t\d+\.\d s\t6\d\t/),
      ]);
    expect(await row.first().textContent()).toContain(host);
    await page.getByRole("img", { name: "Throughput under contention, so far" }).waitFor();
    await stop(page);
    await page.locator("#locks").waitFor({ state: "detached" });
  },
  TEST_MS_MAX,
);

describe("accessibility", () => {
  test(
    "a run can be configured, started and stopped with the keyboard",
    async () => {
      const keyboardPage = await openPage();
      const press = async (key: string, times = 1): Promise<void> => {
        for (let time = 0; time < times; time += 1) await keyboardPage.keyboard.press(key);
      };
      const focus = (): Promise<string> =>
        keyboardPage.evaluate("document.activeElement.textContent");
      // Tab past the workload's eight fields, its backends, its two folds and its button.
      await press("Tab", 12 + (await keyboardPage.getByRole("checkbox").count()));
      expect(await focus()).toMatch(/^Scenarios/);
      await press("Enter");
      await press("Tab", 4);
      expect(await focus()).toBe("Select none");
      await press("Enter");
      // Tab past the fields and the checkbox to the first scenario.
      await press("Tab", 6);
      await press("Space");
      await press("Shift+Tab", 9);
      expect(await focus()).toBe("Run the scenarios");
      await press("Enter");
      await keyboardPage.getByRole("alert").filter({ hasText: "at least one strategy" }).waitFor();
      await keyboardPage.locator('#choose input[value="memory"]').focus();
      await press("Space");
      await keyboardPage.getByRole("textbox", { name: "Rounds" }).focus();
      await press("ControlOrMeta+A");
      await keyboardPage.keyboard.type("1000");
      // After the refused start, the button is disabled until the page's next poll, and cannot take the focus.
      await expect.poll(() => scenarioStartOf(keyboardPage).isEnabled()).toBe(true);
      await scenarioStartOf(keyboardPage).focus();
      await press("Enter");
      await phase(keyboardPage, "Measuring");
      // The focus is on the status, which follows the stop button.
      await press("Shift+Tab");
      expect(await focus()).toBe("Stop");
      await press("Enter");
      await phase(keyboardPage, "Stopped");
      await keyboardPage.context().close();
    },
    TEST_MS_MAX,
  );

  test(
    "there are no axe violations or overflow in light, dark, wide and narrow layouts",
    async () => {
      await page
        .getByRole("link", { name: /, memory, async-mutex, local$/ })
        .first()
        .click();
      await page.locator("summary", { hasText: /^local · 1 process/ }).waitFor();
      for (const fold of await page.locator("summary").all()) await fold.click();
      await expectAccessible(page);
    },
    TEST_MS_MAX,
  );
});

test(
  "a name that contains HTML is displayed as text",
  async () => {
    const name = '<img src="x" onerror="alert(1)">';
    const place = { strategy: name, scenario: name, variant: name };
    const spread = { median: 1, min: 1, max: 1, rounds: 1 };
    const result = { ...place, params: {}, metrics: { [name]: spread }, ratios: {}, values: {} };
    const report = {
      machine: { ...published.machine, cpu: name },
      versions: { [name]: name },
      complete: true,
      notForGating: false,
      noise: [],
      cannot: [],
      results: [result],
      notMeasured: [{ ...place, kind: "failed", why: name }],
    };
    await writeFile(join(folder, "20010203T040506Z-0a0b0c0d.json"), JSON.stringify(report));
    await page.reload();
    await page.getByRole("link", { name: `${name}, ${name}` }).click();
    await page.locator("#shown", { hasText: name }).waitFor();
    await page.locator("#result section", { hasText: name }).first().waitFor();
    expect(await page.locator("img").count()).toBe(0);
  },
  TEST_MS_MAX,
);

describe("a server that is killed during a run", () => {
  afterEach(async () => {
    await server.end("SIGKILL");
    server = await WebProcess.start(folder);
    // The shared page may still show a run of the killed server, which cannot be stopped.
    await page.context().close();
    page = await openPage();
  });

  test(
    "is reported by the page, which reconnects to the next server",
    async () => {
      const own = await openPage();
      await run(own, LONG);
      await phase(own, "Measuring: local");
      await server.end("SIGKILL");
      await phase(own, "Reconnecting");
      expect(await startOf(own).isDisabled()).toBe(true);
      server = await WebProcess.start(folder);
      await own.locator("#connection:empty").waitFor({ state: "attached" });
      await phase(own, "The run has ended with its server");
      await expect.poll(() => startOf(own).isEnabled(), { timeout: WAIT_MS_MAX }).toBe(true);
      await run(own, SHORT);
      await phase(own, "Measuring");
      await phase(own, "Finished");
      await own.context().close();
    },
    TEST_MS_MAX,
  );
});
