import { existsSync } from "node:fs";
import path from "node:path";
import { cacheFolder, readJson } from "./workspace.mjs";

/**
 * Prints the failures and totals of the last test run, as the last lines of `.ci/run`. A missing summary is a
 * failure.
 */
const file = path.join(cacheFolder, "test-summary.json");
const { passedCount, failedCount, skippedCount, failed } = existsSync(file)
  ? readJson(file)
  : { passedCount: 0, failedCount: 1, skippedCount: 0, failed: [] };
for (const test of failed) {
  console.log(`FAILED: ${[test.file, ...test.titles].join(" > ")}`);
  // A CI service may keep only the end of the output.
  if (test.error !== undefined)
    console.log(`  ${test.error.replaceAll(/\s+/g, " ").slice(0, 500)}`);
}
console.log(`${passedCount} passed, ${failedCount} failed, ${skippedCount} skipped`);
if (failedCount > 0) process.exitCode = 1;
