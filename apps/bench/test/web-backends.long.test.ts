import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { expectAccessible, openBrowser } from "./browser.ts";
import { WebProcess } from "./web-process.ts";

const WAIT_MS_MAX = 120_000;
const PAGE_HEIGHT_MAX = 2_000;
const SHORT = { "Client processes": "1", "Seconds per slice": "0.2", Rounds: "2" };

let browser: Browser;

beforeAll(async () => {
  browser = await openBrowser();
}, WAIT_MS_MAX);

afterAll(() => browser?.close(), WAIT_MS_MAX);

/** Starts the app without saved results, and opens its page. */
async function openApp(args: readonly string[] = [], env: NodeJS.ProcessEnv = {}): Promise<Page> {
  const folder = await mkdtemp(join(tmpdir(), "holdfast-web-"));
  const server = await WebProcess.start(folder, args, env);
  const page = await browser.newPage({ viewport: { width: 1_280, height: 800 } });
  onTestFinished(async () => {
    await page.close();
    await server.end();
    await rm(folder, { recursive: true, force: true });
  }, WAIT_MS_MAX);
  page.setDefaultTimeout(WAIT_MS_MAX);
  await page.goto(server.url);
  return page;
}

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
  await page.getByText("Other libraries, latency and duration").press("Enter");
  for (const [name, value] of Object.entries(SHORT)) {
    await page.getByRole("spinbutton", { name }).fill(value);
  }
  await page.keyboard.press("Enter");
  await page.locator("#shown", { hasNotText: "published" }).waitFor();
  const chart = page.locator("#result").getByRole("img");
  const labels = await chart.locator(".label").allTextContents();
  expect(await chart.locator(".bar rect").count()).toBe(labels.length);
  return labels.toSorted();
}

test("the published result fits on a short page, with the answer first", async () => {
  const page = await openApp();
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
  const page = await openApp();
  await select(page, ["redis", "postgres-table"]);
  await page.locator("#workload-length", { hasText: "takes 40 s or more" }).waitFor();
  expect(await measure(page)).toEqual(["PostgreSQL table", "Redis"]);
  expect(await page.getByText("To repeat:").textContent()).toMatch(
    /--strategies redis,postgres-table$/,
  );
});

test("an empty selection is refused, and the form keeps its values", async () => {
  const page = await openApp();
  await page.getByLabel("Requests per second").fill("7");
  await select(page, []);
  await page.getByRole("button", { name: "Measure this workload" }).click();
  await page.getByRole("alert").getByText("choose at least one backend").waitFor();
  expect(await page.getByLabel("Requests per second").inputValue()).toBe("7");
  expect(await page.getByRole("checkbox", { checked: true }).count()).toBe(0);
});

test("a backend without a server has a remedy, and the others still run", async () => {
  const page = await openApp([], { HOLDFAST_SERVERS: "none" });
  await select(page, ["mysql", "file"]);
  expect(await measure(page)).toEqual(["Local files"]);
  await page.getByText(/^Not measured: MySQL: .*unset HOLDFAST_SERVERS/).waitFor();
});

test("a user's backend keeps its number when an earlier one is not selected", async () => {
  const page = await openApp(["--url", "memory:", "--url", "memory:?ttlMs=9000"]);
  await select(page, ["memory #2"]);
  expect(await measure(page)).toEqual(["memory #2"]);
});
