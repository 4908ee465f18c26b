import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { onTestFinished } from "vitest";
import type { SavedResult } from "../src/report/json/read-result.ts";
import { WebProcess } from "./web-process.ts";

export const WAIT_MS_MAX = 120_000;

export interface WebApp {
  readonly page: Page;
  /** Contains the results. */
  readonly folder: string;
  /** A test that restarts the server replaces it. */
  server: WebProcess;
}

/** Starts the app without saved results, and opens its page. Both end with the test. */
export async function openApp(
  browser: Browser,
  args: readonly string[] = [],
  env: NodeJS.ProcessEnv = {},
): Promise<WebApp> {
  const folder = await mkdtemp(join(tmpdir(), "holdfast-web-"));
  const server = await WebProcess.start(folder, args, env);
  const context = await browser.newContext({ viewport: { width: 1_280, height: 800 } });
  context.setDefaultTimeout(WAIT_MS_MAX);
  const app = { folder, server, page: await context.newPage() };
  onTestFinished(async () => {
    await context.close();
    await app.server.end();
    await rm(folder, { recursive: true, force: true });
  }, WAIT_MS_MAX);
  await app.page.goto(server.url);
  return app;
}

/** Saves a result as a run that started at its time would, and returns its id. */
export async function saveSample({ folder }: WebApp, result: SavedResult): Promise<string> {
  const id = `${result.startedAt?.replaceAll(/[-:]|\.\d+/g, "")}-0a0b0c0d`;
  await writeFile(join(folder, `${id}.json`), JSON.stringify(result));
  return id;
}

/** Fills in the workload's fields, which are named after their flags, and clicks the start button. */
export async function measureWorkload(
  page: Page,
  fields: Readonly<Record<string, string>>,
): Promise<void> {
  await fill(page, "#workload", fields);
  await page.getByRole("button", { name: "Measure this workload" }).click();
}

/** Selects exactly these strategies and scenarios, and clicks their start button. */
export async function runScenarios(
  page: Page,
  ids: readonly string[],
  fields: Readonly<Record<string, string>>,
): Promise<void> {
  await fill(page, "#choices", fields);
  await page.getByRole("button", { name: "Select none" }).click();
  for (const id of ids) await page.check(`#choices [value="${id}"]`);
  await page.getByRole("button", { name: "Run the scenarios" }).click();
}

async function fill(
  page: Page,
  form: string,
  fields: Readonly<Record<string, string>>,
): Promise<void> {
  for (const [name, text] of Object.entries(fields)) {
    const field = page.locator(`${form} [name=${name}]`);
    if (await field.isHidden()) await field.locator("xpath=ancestor::details/summary").click();
    await field.clear();
    await field.pressSequentially(text);
  }
}

/** Waits until the run's status contains the text. */
export function phase(page: Page, text: string | RegExp): Promise<void> {
  return page.locator("#phase", { hasText: text }).waitFor();
}

export async function stop(page: Page): Promise<void> {
  await page.getByRole("button", { name: "Stop" }).click();
  await phase(page, "Stopped");
}
