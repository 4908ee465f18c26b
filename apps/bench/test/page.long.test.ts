import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import axe from "axe-core";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { BenchProcess } from "./bench-process.ts";
import { openBrowser } from "./browser.ts";
import { firstFigure, published } from "./published.ts";

/** A representative subset. With all strategies, axe would have to check ten thousand cells. */
const STRATEGIES = [
  "memory",
  "async-mutex",
  "redis-ioredis",
  "raw-ioredis",
  "redlock-5",
  "raw-quorum-5",
  "verrou",
  "redis-semaphore-tuned",
  "node-redlock-5-x5",
];
const STEP_MS_MAX = 120_000;

interface Violation {
  readonly id: string;
  readonly nodes: readonly { readonly html: string }[];
}

let browser: Browser;
let folder: string;
let file: string;

beforeAll(async () => {
  browser = await openBrowser();
  folder = await mkdtemp(join(tmpdir(), "holdfast-page-"));
  file = join(folder, "page.html");
  const some = join(folder, "some.json");
  const results = published.results.filter(({ strategy }) => STRATEGIES.includes(strategy));
  await writeFile(some, JSON.stringify({ ...published, results }));
  const bench = new BenchProcess(["--from", some, "--html", file]);
  expect(await bench.exitCode(), bench.stderr).toBe(0);
}, STEP_MS_MAX);

afterAll(async () => {
  await browser?.close();
  if (folder !== undefined) await rm(folder, { recursive: true, force: true });
});

/** Opens the page, and fails the test on any network request, console message or page error. */
async function opened(width: number, colorScheme: "light" | "dark"): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width, height: 900 },
    colorScheme,
    bypassCSP: true,
  });
  const troubles: string[] = [];
  page.on("request", (request) => {
    if (!/^(?:file|data):/.test(request.url())) troubles.push(request.url());
  });
  page.on("console", (message) => troubles.push(message.text()));
  page.on("pageerror", (error) => troubles.push(String(error)));
  await page.goto(pathToFileURL(file).href);
  expect(troubles).toEqual([]);
  return page;
}

test(
  "the page does not overflow wide or narrow screens",
  async () => {
    for (const width of [1280, 375]) {
      const page = await opened(width, "light");
      const overflow = await page.evaluate(
        "document.documentElement.scrollWidth - document.documentElement.clientWidth",
      );
      expect(overflow).toBe(0);
      await page.close();
    }
  },
  STEP_MS_MAX,
);

test.each([
  [1280, "light"],
  [390, "dark"],
] as const)(
  "axe finds no violations at %i pixels in %s mode",
  async (width, colorScheme) => {
    const page = await opened(width, colorScheme);
    // Expand the collapsed tables so that axe checks them too.
    await page.locator("details").evaluateAll((all) => {
      for (const one of all) one.setAttribute("open", "");
    });
    await page.evaluate(axe.source);
    const { violations } = (await page.evaluate(
      "axe.run(document, { resultTypes: ['violations'] })",
    )) as { readonly violations: readonly Violation[] };
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
    await page.close();
  },
  STEP_MS_MAX,
);

test(
  "the page and its scrolling tables are keyboard accessible",
  async () => {
    const page = await opened(390, "light");
    await page.keyboard.press("Tab");
    expect(await page.evaluate("document.activeElement.textContent")).toBe("Skip to the report");
    await page.keyboard.press("Enter");
    await page.waitForURL(/#main$/);
    await page.getByText("uncontended · 1 caller", { exact: true }).focus();
    await page.keyboard.press("Enter");
    const table = page.getByRole("region", { name: "uncontended · 1 caller", exact: true });
    await table.focus();
    await page.keyboard.press("ArrowRight");
    await expect.poll(() => table.evaluate((element) => element.scrollLeft)).toBeGreaterThan(0);
    await page.close();
  },
  STEP_MS_MAX,
);

test("the page starts with a chart of the backends that fits a phone", async () => {
  const page = await opened(375, "light");
  const first = page.getByRole("main").getByRole("img").first();
  expect(await first.getAttribute("aria-label")).toMatch(/^Free lock: .* Memory .*; Redis /);
  const { x = 0, width = Infinity } = (await first.boundingBox()) ?? {};
  expect(x + width).toBeLessThan(375);
  await page.close();
});

test("the first comparison of libraries is a sentence, a chart and a table", async () => {
  const page = await opened(390, "light");
  const first = page.getByRole("article").first();
  const sentence = `Holdfast: ${firstFigure}`;
  expect(await first.getByRole("paragraph").textContent()).toMatch(sentence);
  expect(await first.getByRole("img").getAttribute("aria-label")).toMatch(sentence);
  await first.getByText("Figures").click();
  const figures = first.getByRole("row", { name: `redis-ioredis ${firstFigure} ` });
  expect(await figures.isVisible()).toBe(true);
  await page.close();
});

test("the page has the command that repeats the run", async () => {
  expect(await readFile(file, "utf8")).toContain(`npm run bench -- ${published.flags?.join(" ")}`);
});
