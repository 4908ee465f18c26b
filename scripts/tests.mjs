import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, rmSync } from "node:fs";
import path from "node:path";
import { leftoverProcesses } from "./leftover-processes.mjs";
import { runProcess } from "./run-process.mjs";
import { progress } from "./set-up.mjs";
import { cacheFolder, readJson, rootFolder, writeJson } from "./workspace.mjs";

const INTERRUPTED = 130;

/**
 * The test commands, and the variables with which `vitest.config.ts` selects their files. `.ci/run` calls `test` and
 * then `test:ci`, so these two have no file in common. `test:long` runs what remains of `test:all` after them.
 */
const TEST_SUITES = {
  test: { HOLDFAST_QUICK_FILES: "only" },
  "test:ci": { HOLDFAST_QUICK_FILES: "omit", HOLDFAST_EVERY_BACKEND: "1" },
  "test:long": { HOLDFAST_LONG_TESTS: "1", HOLDFAST_LONG_FILES: "only" },
  "test:all": { HOLDFAST_LONG_TESTS: "1" },
};

/** @typedef {keyof typeof TEST_SUITES} TestSuite */

/**
 * @param {string | undefined} name
 * @returns {name is TestSuite}
 */
export function isTestSuite(name) {
  return Object.hasOwn(TEST_SUITES, name ?? "");
}

/**
 * Returns the variables that select a command's files. A filter searches quick and ordinary files alike.
 *
 * @param {TestSuite} suite
 * @param {string[]} rest The arguments for vitest.
 */
export async function selectionOf(suite, rest) {
  if (rest.length === 0) return TEST_SUITES[suite];
  const { parseCLI } = await import("vitest/node");
  const { filter, options } = parseCLI(["vitest", "run", ...rest], { allowUnknownOptions: true });
  const hasFilter = filter.length > 0 || options.testNamePattern !== undefined;
  return { ...TEST_SUITES[suite], ...(hasFilter && { HOLDFAST_QUICK_FILES: "" }) };
}

/**
 * The file with the totals of a command's last run, which `.ci/run` prints.
 *
 * @param {string} suite
 */
export function summaryFileOf(suite) {
  return path.join(cacheFolder, `${suite.replace(":", "-")}-summary.json`);
}

/**
 * Runs vitest once on the whole repository. A process that the tests leave running counts as a failure.
 *
 * @param {TestSuite} suite
 * @param {string[]} rest Passed to vitest.
 * @param {Record<string, string>} env
 * @returns {Promise<number>} The exit code.
 */
export async function runTests(suite, rest, env) {
  const summaryFile = summaryFileOf(suite);
  mkdirSync(cacheFolder, { recursive: true });
  rmSync(summaryFile, { force: true });
  progress("testing");
  const runId = randomUUID();
  const runFile = path.join(cacheFolder, `test-run-${runId}.json`);
  const { code, interrupted } = await runProcess(
    process.execPath,
    [path.join(rootFolder, "node_modules", "vitest", "vitest.mjs"), "run", ...rest],
    { env: { ...env, HOLDFAST_RUN_ID: runId, HOLDFAST_SUMMARY_FILE: runFile } },
  );
  const leftovers = await leftoverProcesses(runId);
  for (const { pid, command } of leftovers) {
    progress(`killed a process that the tests left running: ${pid} ${command}`);
  }
  /** @type {import("../test/support/run-summary.ts").RunSummary | undefined} */
  const summary = existsSync(runFile) ? readJson(runFile) : undefined;
  rmSync(runFile, { force: true });
  if (interrupted) return INTERRUPTED;
  if (summary === undefined) {
    progress("no test summary: vitest exited early or used another reporter");
    return code || 1;
  }
  const { passedCount, skippedCount } = summary;
  const failedCount = summary.failedCount + leftovers.length;
  writeJson(summaryFile, { ...summary, failedCount });
  process.stdout.write(`${passedCount} passed, ${failedCount} failed, ${skippedCount} skipped\n`);
  return code || (failedCount > 0 ? 1 : 0);
}
