import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { leftoverProcesses } from "./leftover-processes.mjs";
import { runProcess } from "./run-process.mjs";
import { progress } from "./set-up.mjs";
import { mergeRerun } from "./test-runs.mjs";
import { cacheFolder, readJson, rootFolder } from "./workspace.mjs";

const INTERRUPTED = 130;
/** If more files than this fail, the cause is not flakiness, and they are not rerun. */
const RERUN_FILE_COUNT_MAX = 8;

/** @typedef {import("./test-runs.mjs").TestSummary} TestSummary */

/** The totals of the last run, which `.ci/run` prints. */
const summaryFile = path.join(cacheFolder, "test-summary.json");

/**
 * Runs vitest on the whole repository and checks for leftover processes. With `HOLDFAST_RETRY=1`, failed files are
 * rerun one at a time, because real servers can be slow on a busy machine. Tests that pass only in the rerun are
 * reported as flaky.
 *
 * @param {string[]} rest Passed to vitest.
 * @param {Record<string, string>} env
 * @returns {Promise<number>} The exit code.
 */
export async function runTests(rest, env) {
  mkdirSync(cacheFolder, { recursive: true });
  rmSync(summaryFile, { force: true });
  progress("testing");
  const first = await runOnce(rest, env);
  if (first.interrupted) return INTERRUPTED;
  if (first.summary === undefined) {
    progress("no test summary: vitest exited early or used another reporter");
    return first.code || 1;
  }
  const files = filesToRepeat(first.summary);
  if (files.length === 0) return conclude(first.summary, first.code);
  progress(`rerunning one at a time: ${files.join(", ")}`);
  const second = await runOnce(
    [...files.map((file) => path.join(rootFolder, file)), "--no-file-parallelism"],
    env,
  );
  if (second.interrupted) return INTERRUPTED;
  if (second.summary === undefined) return conclude(first.summary, first.code);
  const { summary, flaky } = mergeRerun(first.summary, second.summary);
  for (const test of flaky) process.stdout.write(`FLAKY (passed only in the rerun): ${test}\n`);
  return conclude(summary, second.code);
}

/**
 * @param {string[]} args
 * @param {Record<string, string>} env
 */
async function runOnce(args, env) {
  const runId = randomUUID();
  const file = path.join(cacheFolder, `test-run-${runId}.json`);
  const { code, interrupted } = await runProcess(
    process.execPath,
    [path.join(rootFolder, "node_modules", "vitest", "vitest.mjs"), "run", ...args],
    { env: { ...env, HOLDFAST_RUN_ID: runId, HOLDFAST_SUMMARY_FILE: file } },
  );
  const leftovers = await leftoverProcesses(runId);
  for (const { pid, command } of leftovers) {
    progress(`killed a process that the tests left running: ${pid} ${command}`);
  }
  if (!existsSync(file)) return { code, interrupted, summary: undefined };
  const reported = /** @type {TestSummary} */ (readJson(file));
  rmSync(file);
  const summary = { ...reported, failedCount: reported.failedCount + leftovers.length };
  return { code, interrupted, summary };
}

/** @param {TestSummary} summary */
function filesToRepeat({ failed, failedCount }) {
  if (process.env["HOLDFAST_RETRY"] !== "1" || failedCount > failed.length) return [];
  const files = [...new Set(failed.map(({ file }) => file))];
  return files.length <= RERUN_FILE_COUNT_MAX ? files : [];
}

/**
 * @param {TestSummary} summary
 * @param {number} code The exit code of vitest.
 */
function conclude(summary, code) {
  writeFileSync(summaryFile, JSON.stringify(summary));
  const { passedCount, failedCount, skippedCount } = summary;
  process.stdout.write(`${passedCount} passed, ${failedCount} failed, ${skippedCount} skipped\n`);
  return code || (failedCount > 0 ? 1 : 0);
}
