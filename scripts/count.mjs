import { existsSync } from "node:fs";
import { summaryFileOf } from "./tests.mjs";
import { readJson } from "./workspace.mjs";

/**
 * Prints the failures and the combined totals of the test commands that the arguments name, as the last lines of
 * `.ci/run`. A missing summary is a failure.
 */
const MISSING = { passedCount: 0, failedCount: 1, skippedCount: 0, failed: [] };

/** @type {Pick<import("../test/support/run-summary.ts").RunSummary, keyof typeof MISSING>[]} */
const summaries = process.argv
  .slice(2)
  .map(summaryFileOf)
  .map((file) => (existsSync(file) ? readJson(file) : MISSING));

for (const test of summaries.flatMap(({ failed }) => failed)) {
  console.log(`FAILED: ${[test.file, ...test.titles].join(" > ")}`);
  // A CI service may keep only the end of the output.
  if (test.error !== undefined)
    console.log(`  ${test.error.replaceAll(/\s+/g, " ").slice(0, 500)}`);
}

/** @param {"passedCount" | "failedCount" | "skippedCount"} key */
const total = (key) => summaries.reduce((sum, summary) => sum + summary[key], 0);
console.log(
  `${total("passedCount")} passed, ${total("failedCount")} failed, ${total("skippedCount")} skipped`,
);
if (total("failedCount") > 0) process.exitCode = 1;
