import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { startRedis } from "@holdfast/test-servers";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { expectAccessible, openBrowser } from "./browser.ts";
import { openApp, runScenarios, WAIT_MS_MAX } from "./web-app.ts";
import { WebProcess } from "./web-process.ts";
import { sampleRow, sampleWorkload } from "./workload-sample.ts";

const PAGE_HEIGHT_MAX = 2_000;
const SHORT = { "Client processes": "1", "Seconds per slice": "0.2", Rounds: "2" };

let browser: Browser;

beforeAll(async () => {
  browser = await openBrowser();
}, WAIT_MS_MAX);

afterAll(() => browser?.close(), WAIT_MS_MAX);

/** Tabs through the backends, and leaves exactly these selected. */
async function select(page: Page, ids: readonly string[]): Promise<void> {
  await page.getByLabel("Target p99 wait").focus();
  for (const box of await page
    .getByRole("group", { name: "Backends" })
    .getByRole("checkbox")
    .all()) {
    await page.keyboard.press("Tab");
    const isWanted = ids.includes(await box.inputValue());
    if (isWanted !== (await box.isChecked())) await page.keyboard.press("Space");
  }
}

/** Starts a short run with the keyboard, and returns the sorted labels of its bars. */
async function measure(page: Page): Promise<readonly string[]> {
  await page.getByText("Other libraries, latency").press("Enter");
  for (const [name, value] of Object.entries(SHORT)) {
    await page.getByRole("textbox", { name }).fill(value);
  }
  await page.keyboard.press("Enter");
  await page.getByRole("heading", { name: "Result of this run", exact: true }).waitFor();
  await page.locator("#phase", { hasText: "Finished" }).waitFor();
  const chart = page.locator("#result").getByRole("img");
  const labels = await chart.locator(".label").allTextContents();
  expect(await chart.locator(".bar rect").count()).toBe(labels.length);
  return labels.toSorted();
}

test("the published result fits on a short page, with the answer first", async () => {
  const { page } = await openApp(browser);
  expect(await page.evaluate("document.documentElement.scrollHeight")).toBeLessThanOrEqual(
    PAGE_HEIGHT_MAX,
  );
  expect(await page.locator("#result").textContent()).toMatch(
    /Wait for a lock.*p99 wait with Holdfast.*Download JSON.*median.*Wait by percentile/s,
  );
  for (const fold of await page.locator("#workload summary, #result summary").all())
    await fold.click();
  await page.getByRole("figure", { name: "Libraries on PostgreSQL table" }).waitFor();
  await expectAccessible(page);
});

test("two backends that are selected with the keyboard get exactly two bars", async () => {
  const { page } = await openApp(browser);
  await select(page, ["redis", "postgres-table"]);
  await page.locator("#workload-length", { hasText: "takes 40 s or more" }).waitFor();
  expect(await measure(page)).toEqual(["PostgreSQL table", "Redis"]);
  expect(await page.getByText("To repeat:").textContent()).toMatch(
    /--strategies redis,postgres-table$/,
  );
});

test("an empty selection is refused, and the form keeps its values", async () => {
  const { page } = await openApp(browser);
  await page.getByLabel("Requests per second").fill("7");
  await select(page, []);
  await page.getByRole("button", { name: "Measure this workload" }).click();
  await page.getByRole("alert").getByText("choose at least one backend").waitFor();
  expect(await page.getByLabel("Requests per second").inputValue()).toBe("7");
  expect(await page.getByRole("checkbox", { checked: true }).count()).toBe(0);
});

test("a backend without a server is named beside the conclusion with a remedy, and the others still run", async () => {
  const { page } = await openApp(browser, [], { HOLDFAST_SERVERS: "none" });
  await select(page, ["mysql", "file"]);
  expect(await measure(page)).toEqual(["Local files"]);
  await page
    .locator(".conclusion")
    .getByText(/^Not measured: MySQL: .*unset HOLDFAST_SERVERS/)
    .waitFor();
});

test("a user's backend keeps its number when an earlier one is not selected", async () => {
  const { page } = await openApp(browser, ["--url", "memory:", "--url", "memory:?ttlMs=9000"]);
  await select(page, ["memory #2"]);
  expect(await measure(page)).toEqual(["memory #2"]);
});

test("the form keeps its values after a reload, with another result, and in a new tab", async () => {
  const { page } = await openApp(browser, ["--url", "memory:", "--url", "memory:?ttlMs=9000"]);
  const expectKept = async (tab: Page): Promise<void> => {
    expect(await tab.getByLabel("memory #2").isChecked()).toBe(false);
    expect(await tab.getByLabel("Requests per second").inputValue()).toBe("50");
    expect(await tab.getByLabel("Rounds").isVisible()).toBe(true);
    await tab.locator("#workload-length", { hasText: "takes 28 s or more" }).waitFor();
  };
  const other = await page.context().newPage();
  await other.goto(page.url());
  await page.getByLabel("memory #2").uncheck();
  await page.getByLabel("Requests per second").fill("50");
  await page.getByText("Other libraries, latency and duration").click();
  await page.getByLabel("Rounds").fill("7");
  // This tab still has both backends selected.
  await other.getByLabel("Client processes").fill("2");
  await page.reload();
  await expectKept(page);
  await page.getByRole("link", { name: /^Published example/ }).click();
  await page.waitForURL(/result=/);
  await expectKept(page);
  await other.goto(page.url());
  await expectKept(other);
});

test("saved values contain no password, and do not apply to other servers with the same names", async () => {
  const staging = ["--url", "redis://:secret@127.0.0.1:1"];
  const production = ["--url", "redis://:secret@127.0.0.1:2"];
  const app = await openApp(browser, [...staging, ...production]);
  const { page } = app;
  await page.getByLabel("redis #2").uncheck();
  await page.getByLabel("Requests per second").fill("5000");
  const saved = JSON.stringify(await page.context().storageState());
  expect(saved).toContain("redis #2");
  expect(saved).not.toContain("secret");
  await app.server.end();
  app.server = await WebProcess.start(app.folder, [...production, ...staging]);
  await page.goto(app.server.url);
  expect(await page.getByLabel("redis #2").isChecked()).toBe(true);
  expect(await page.getByLabel("Requests per second").inputValue()).toBe("100");
});

test("the scenarios keep a selection that a button made, until Defaults resets it", async () => {
  const { page } = await openApp(browser);
  const selected = page.locator("#choices :checked");
  const defaultCount = await selected.count();
  for (const [name, count] of [
    ["Select none", 0],
    ["Defaults", defaultCount],
  ] as const) {
    await page.locator("#choose summary").click();
    await page.getByRole("button", { name }).click();
    await page.reload();
    expect(await selected.count()).toBe(count);
  }
});

test.each(["Failed", "Stopped"])(
  "below the status %s, an older result is not attributed to the run",
  async (status) => {
    const redis = await startRedis();
    onTestFinished(() => redis.stop());
    const { page } = await openApp(browser, ["--url", redis.url]);
    await page.getByRole("heading", { name: "Published example, not your run" }).waitFor();
    await measure(page);
    if (status === "Failed") await redis.stop();
    await page.getByRole("textbox", { name: "Seconds per slice" }).fill("600");
    await page.keyboard.press("Enter");
    if (status === "Stopped") await page.getByRole("button", { name: "Stop" }).click();
    await page.locator("#phase", { hasText: status }).waitFor();
    const heading = page.getByRole("heading", {
      name: "Result of an earlier run, not the run above",
    });
    await heading.waitFor();
    await page.reload();
    await heading.waitFor();
  },
);

test("a saved result has its own version, and warns of a busy machine beside the conclusion", async () => {
  const { page, folder } = await openApp(browser);
  const result = sampleWorkload([sampleRow("redis", 60)]);
  const busy = { ...result, machine: { ...result.machine, cores: 2, loadBefore: 9 } };
  await writeFile(join(folder, "20010203T040506Z-0a0b0c0d.json"), JSON.stringify(busy));
  await page.reload();
  expect(await page.locator("#origin").textContent()).toBe("Result of an earlier run");
  expect(await page.locator("#shown").textContent()).toContain("with Holdfast 1.2.3.");
  expect(await page.locator(".conclusion").textContent()).toContain("The machine was busy");
});

test("scenarios that finish without figures show the reason instead of an older result", async () => {
  const { page } = await openApp(browser, [], { HOLDFAST_SERVERS: "none" });
  await runScenarios(page, ["mongodb", "uncontended"], { rounds: "3" });
  await page.getByRole("heading", { name: "Result of this run" }).waitFor();
  await page.getByRole("note").getByText("No figures for mongodb").waitFor();
});
