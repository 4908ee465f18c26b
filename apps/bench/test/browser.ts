import { browserProgram, ensureServers } from "@holdfast/test-servers";
import axe from "axe-core";
import { type Browser, chromium, type Page } from "playwright-core";
import { expect } from "vitest";

/** Launches headless Chromium. If it is unavailable, throws an error that marks the test as not run. */
export async function openBrowser(): Promise<Browser> {
  const [found] = await ensureServers(["chromium"]);
  const executablePath = browserProgram();
  if (executablePath === undefined || found?.available !== true) {
    throw new Error(
      found?.available === false ? found.explanation : "NO CHROMIUM: the executable was not found",
    );
  }
  // The sandbox does not work as root, and /dev/shm is small in containers.
  return chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-dev-shm-usage"] });
}

/** Asserts that a page has no axe violations and no overflow, in light, dark, wide and narrow layouts. */
export async function expectAccessible(page: Page): Promise<void> {
  const windows = [1_280, 375].map((width) => ({ width, height: 800 }));
  for (const viewport of windows) {
    for (const colorScheme of ["light", "dark"] as const) {
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme });
      await page.evaluate(axe.source);
      const violations = await page.evaluate(async () => {
        const { axe: inPage } = globalThis as unknown as { axe: typeof axe };
        return (await inPage.run()).violations.map(({ id, nodes }) => ({
          id,
          where: nodes.map(({ html }) => html),
        }));
      });
      expect(violations, `${viewport.width} px, ${colorScheme}`).toEqual([]);
      const width = await page.evaluate("document.documentElement.scrollWidth");
      expect(width).toBeLessThanOrEqual(viewport.width);
    }
  }
}
