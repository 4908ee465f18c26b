import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type RedisServer, startRedis } from "@holdfast/test-servers";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { expectAccessible, openBrowser } from "./browser.ts";
import { WebProcess } from "./web-process.ts";

const TEST_MS_MAX = 120_000;
const PASSWORD = "plum-42";
const SHORT = {
  "Client processes": "2",
  "Hold time": "1",
  "Seconds per slice": "0.2",
  Rounds: "2",
};

let folder: string;
let redis: RedisServer;
let browser: Browser;
let server: WebProcess;
let page: Page;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "holdfast-web-"));
  redis = await startRedis({ password: PASSWORD });
  const config = join(folder, "holdfast.config.mjs");
  const backends = { staging: "memory:", production: "noop:" };
  await writeFile(config, `export default ${JSON.stringify({ backends })};`);
  server = await WebProcess.start(folder, [
    "--url",
    redis.url,
    "--config",
    config,
    "--backend",
    "staging",
  ]);
  browser = await openBrowser();
}, TEST_MS_MAX);

beforeEach(async () => {
  page = await browser.newPage();
  page.setDefaultTimeout(TEST_MS_MAX / 2);
  await page.goto(server.url);
  await page.getByText("Other libraries, latency and duration").click();
}, TEST_MS_MAX);

afterEach(() => page.close());

afterAll(async () => {
  await browser?.close();
  await server?.end();
  await redis?.stop();
  await rm(folder, { recursive: true, force: true });
}, TEST_MS_MAX);

async function measure(fields: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, value] of Object.entries(fields))
    await page.getByRole("textbox", { name }).fill(value);
  await page.getByRole("button", { name: "Measure this workload" }).click();
}

async function downloadedText(link: string): Promise<string> {
  const download = page.waitForEvent("download");
  await page.getByRole("link", { name: link }).click();
  return readFile(await (await download).path(), "utf8");
}

test("the page names only the backends of its command line", async () => {
  const named = await page.getByRole("group", { name: "Backends" }).textContent();
  expect(named).toMatch(new RegExp(`redis .*:${redis.port}.*staging `));
  expect(named).not.toContain("production");
});

test("with --config, the page offers no scenarios", async () => {
  expect(await page.getByText("Run the scenarios").count()).toBe(0);
});

test("a load that no lock can serve is refused with the arithmetic", async () => {
  await measure({ "Lock names": "1" });
  await page
    .getByRole("alert")
    .getByText(/no lock can serve this load.* 200% of the time/)
    .waitFor();
  expect(await page.locator("#phase").count()).toBe(0);
});

test(
  "a run draws each backend, the ideal lock and the target, on the page and in the report",
  async () => {
    await measure({ ...SHORT, "Target p99 wait": "75", "p99 of the holds": "3" });
    const chart = page.locator("#result").getByRole("img", { name: /^p99 wait.*target 75\.0 ms/ });
    await chart.getByText("staging").waitFor();
    const names = await page.getByRole("rowheader").allTextContents();
    expect(names).toEqual(["redis", "staging", "ideal lock"]);
    const json = await downloadedText("Download JSON");
    const settings = { processes: 2, holdMs: 1, holdP99Ms: 3, p99Ms: 75 };
    expect(JSON.parse(json)).toMatchObject({ complete: true, rounds: 2, settings });
    const report = await downloadedText("Download HTML");
    expect(report).toContain(`aria-label="${await chart.getAttribute("aria-label")}"`);
    for (const text of [json, report, await page.content()]) expect(text).not.toContain(PASSWORD);
    await expectAccessible(page);
    const saved = await browser.newPage();
    await saved.setContent(report);
    await expectAccessible(saved);
  },
  TEST_MS_MAX,
);

test(
  "a run shows its rounds so far, has no password in its arguments, and keeps its rounds when stopped",
  async () => {
    await measure({ ...SHORT, Rounds: "1000" });
    await page
      .locator("#live")
      .getByRole("img", { name: /^p99 wait/ })
      .waitFor();
    if (process.platform === "linux") {
      const { pid } = server.child;
      const children = await readFile(`/proc/${pid}/task/${pid}/children`, "utf8");
      const args = await readFile(`/proc/${children.trim().split(" ").at(-1)}/cmdline`, "utf8");
      expect(args).toContain("run-main.ts");
      expect(args).not.toContain(PASSWORD);
    }
    await page.getByRole("button", { name: "Stop" }).click();
    await page
      .locator(".conclusion")
      .getByText(/Interrupted after \d+ complete round/)
      .waitFor();
    expect(await page.locator("#origin").textContent()).toBe("Result of this run");
  },
  TEST_MS_MAX,
);
