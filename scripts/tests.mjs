import { randomUUID } from "node:crypto";
import { existsSync, mkdirSync, rmSync } from "node:fs";
import path from "node:path";
import { leftoverProcesses } from "./leftover-processes.mjs";
import { runProcess } from "./run-process.mjs";
import { progress } from "./set-up.mjs";
import { cacheFolder, readJson, rootFolder, writeJson } from "./workspace.mjs";

const INTERRUPTED = 130;

/** The totals of the last run, which `.ci/run` prints. */
const summaryFile = path.join(cacheFolder, "test-summary.json");

/**
 * Runs vitest once on the whole repository. A process that the tests leave running counts as a failure.
 *
 * @param {string[]} rest Passed to vitest.
 * @param {Record<string, string>} env
 * @returns {Promise<number>} The exit code.
 */
export async function runTests(rest, env) {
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
  /** @type {import("../test/run-summary.ts").RunSummary | undefined} */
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
