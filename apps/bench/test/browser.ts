import { browserProgram, ensureServers } from "@holdfast/test-servers";
import { type Browser, chromium } from "playwright-core";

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
