/**
 * @typedef {object} TestOutcome
 * @property {string} file Relative to the root.
 * @property {readonly string[]} titles The titles of the enclosing suites and of the test.
 */

/**
 * @typedef {object} TestSummary Written by test/summary-reporter.ts.
 * @property {number} passedCount
 * @property {number} failedCount
 * @property {number} skippedCount
 * @property {readonly TestOutcome[]} failed
 */

/**
 * Merges the summary of a full run with that of a rerun of its failed files. A test counts as failed only if it failed
 * in the rerun.
 *
 * @param {TestSummary} first
 * @param {TestSummary} second
 * @returns {{ summary: TestSummary, flaky: string[] }} `flaky` lists the tests that failed only in the first run.
 */
export function mergeRerun(first, second) {
  const { failed, failedCount } = second;
  const failedAgain = new Set(failed.map(nameOf));
  const passedCount = first.passedCount + first.failedCount - failedCount;
  return {
    summary: { passedCount, failedCount, skippedCount: first.skippedCount, failed },
    flaky: first.failed.map(nameOf).filter((name) => !failedAgain.has(name)),
  };
}

/**
 * @param {TestOutcome} test
 * @returns {string}
 */
export function nameOf({ file, titles }) {
  return [file, ...titles].join(" > ");
}
