import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { expectAccessible, openBrowser } from "./browser.ts";
import { measureWorkload, openApp, phase, runScenarios, stop, WAIT_MS_MAX } from "./web-app.ts";
import { WebProcess } from "./web-process.ts";

const MEMORY = ["--url", "memory:"];
const SHORT = { seconds: "0.2", rounds: "1" };
const LONG = { seconds: "0.2", rounds: "1000" };

let browser: Browser;

beforeAll(async () => {
  browser = await openBrowser();
}, WAIT_MS_MAX);

afterAll(() => browser?.close(), WAIT_MS_MAX);

test("a time field takes seconds", async () => {
  const { page } = await openApp(browser, MEMORY);
  await measureWorkload(page, { ...SHORT, rate: "2", hold: "0.5s", p99: "2s" });
  await phase(page, "Finished");
  expect(await page.getByText("To repeat:").textContent()).toMatch(/--hold 0\.5s .*--p99 2s/);
});

test.for([
  ["rounds", "-1"],
  ["rounds", "1001"],
  ["seconds", "500ms"],
  ["latency", "2m"],
] as const)("--%s %s in a collapsed group gets a message at its field", async ([name, text]) => {
  const { page } = await openApp(browser, MEMORY);
  const [group, field] = [page.getByText("latency and duration"), page.locator(`[name=${name}]`)];
  await group.click();
  await field.pressSequentially(text);
  await group.click();
  await measureWorkload(page, {});
  await page
    .locator(`label:has([name=${name}][aria-invalid]:focus) + [role=alert]`, {
      hasText: `not "${text}"`,
    })
    .waitFor();
  await field.fill("");
  expect(await page.locator("[aria-invalid]").count()).toBe(0);
});

test("the form of the scenarios marks its own field, and does not replace 0 with a default", async () => {
  const { page } = await openApp(browser);
  await runScenarios(page, ["memory", "local"], { rounds: "0" });
  await page.locator("#choices [name=rounds][aria-invalid]").waitFor();
  await expectAccessible(page);
});

test("an empty rate shows the rate that the run would have", async () => {
  const { page } = await openApp(browser, MEMORY);
  await measureWorkload(page, { ...SHORT, rate: "", hold: "", names: "1" });
  await page.getByText(/^20 requests per second/).waitFor();
  expect(await page.locator("[name=rate]").getAttribute("placeholder")).toBe("20");
});

test("Space scrolls after a click on Measure or Stop", async () => {
  const { page } = await openApp(browser, MEMORY);
  const expectScroll = async (status: string): Promise<void> => {
    await phase(page, status);
    await page.evaluate("scrollTo(0, 0)");
    await page.keyboard.press("Space");
    await expect.poll(() => page.evaluate("scrollY"), { timeout: WAIT_MS_MAX }).toBeGreaterThan(0);
  };
  await measureWorkload(page, LONG);
  await expectScroll("Measuring");
  await stop(page);
  await expectScroll("Stopped");
});

test("Measure and Stop act with seven tabs open", async () => {
  const { page } = await openApp(browser, MEMORY);
  for (let count = 1; count < 7; count += 1)
    await (await page.context().newPage()).goto(page.url());
  await page.bringToFront();
  await measureWorkload(page, LONG);
  await phase(page, "Measuring");
  await stop(page);
});

test("after Ctrl-C the page shows how to continue, and after a restart that the run has ended", async () => {
  const app = await openApp(browser, MEMORY);
  const { page, folder } = app;
  await measureWorkload(page, LONG);
  await phase(page, "Measuring");
  app.server.signalGroup("SIGINT");
  await page.getByText("start it again and open the URL that it prints").waitFor();
  expect(await page.getByRole("button", { name: "Stop" }).count()).toBe(0);
  await app.server.exitCode();
  app.server = await WebProcess.start(folder, MEMORY);
  await page.getByText("This URL has expired").waitFor();
  await phase(page, "The run has ended");
});

test("the page reconnects after the network was cut during a run", async () => {
  const { page } = await openApp(browser, MEMORY);
  await measureWorkload(page, LONG);
  await phase(page, "Measuring");
  await page.context().setOffline(true);
  await phase(page, /Reconnecting|ended/);
  expect(await page.locator("#phase").textContent()).toBe("Reconnecting");
  await page.context().setOffline(false);
  await phase(page, "Measuring");
  expect(await page.locator("#connection, #problem").allTextContents()).toEqual(["", ""]);
  await stop(page);
});

test("a double click starts one run, without an error", async () => {
  const { page } = await openApp(browser, MEMORY);
  const statuses: number[] = [];
  page.on("response", (response) => {
    if (response.url().endsWith("/api/run")) statuses.push(response.status());
  });
  await page.getByRole("button", { name: "Measure this workload" }).dblclick();
  await phase(page, "Measuring");
  await stop(page);
  expect(statuses).toEqual([201]);
  expect(await page.locator("#problem").textContent()).toBe("");
});

test("the refusal of a second tab's start disappears when the run ends", async () => {
  const { page, server } = await openApp(browser, MEMORY);
  await page.route("**/api/run", async (route) => {
    await server.send("run", { workload: LONG });
    await route.continue();
  });
  await measureWorkload(page, {});
  await page.getByText("a run is in progress").waitFor();
  await phase(page, "Measuring");
  await server.send("stop", {});
  await phase(page, "Stopped");
  expect(await page.locator("#problem").textContent()).toBe("");
});

test("a run works after the results folder was removed, and states why if it cannot save", async () => {
  const { page, folder } = await openApp(browser, MEMORY);
  await rm(folder, { recursive: true });
  await page.reload();
  expect(await page.locator("#origin").allTextContents()).toEqual([
    "Published example, not your run",
  ]);
  await measureWorkload(page, SHORT);
  await phase(page, "Finished");
  await page.reload();
  expect(await page.locator("#origin").textContent()).toBe("Result of this run");
  await rm(folder, { recursive: true });
  await writeFile(folder, "");
  await measureWorkload(page, {});
  await phase(page, `Failed: cannot save the result in ${folder}`);
});

test("the form has its values after the server is started again", async () => {
  const app = await openApp(browser, MEMORY);
  await app.page.locator("[name=rate]").fill("7");
  await app.server.end();
  app.server = await WebProcess.start(app.folder, MEMORY);
  await app.page.goto(app.server.url);
  expect(await app.page.locator("[name=rate]").inputValue()).toBe("7");
});

test("a page that is rendered just before the run ends shows that run's result", async () => {
  const { page, server } = await openApp(browser, MEMORY);
  await measureWorkload(page, LONG);
  await page.locator("#live").getByRole("img").waitFor();
  await page.route("**/page.js", async (route) => {
    await server.send("stop", {});
    await route.continue();
  });
  await page.reload();
  await phase(page, "Stopped");
  expect(await page.locator("#origin").textContent()).toBe("Result of this run");
});

test.skipIf(process.platform === "win32")(
  "closing the terminal during a run removes the servers' data",
  async () => {
    const data = await mkdtemp(join(tmpdir(), "holdfast-data-"));
    onTestFinished(() => rm(data, { recursive: true }));
    const { page, server } = await openApp(browser, [], {
      HOLDFAST_SERVERS: "local",
      HOLDFAST_SERVER_DATA: data,
    });
    await runScenarios(page, ["redis-ioredis", "local"], LONG);
    await phase(page, "Measuring: local");
    expect(await readdir(data)).toHaveLength(1);
    server.signalGroup("SIGHUP");
    await server.exitCode();
    expect(await readdir(data)).toEqual([]);
  },
);
