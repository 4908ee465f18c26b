import { strykerPlugins as vitestPlugins } from "@stryker-mutator/vitest-runner";
import { isSampled } from "./sample.mjs";

/** The maximum number of attempts when vitest exits before running all tests. */
const RUNS_MAX = 5;

const [vitest] = vitestPlugins;

/**
 * Wraps Stryker's vitest runner so that a mutant survives only if every covering test ran. The original runner reports
 * a mutant as survived when vitest exits before running the tests
 * (https://github.com/stryker-mutator/stryker-js/issues/6073).
 *
 * @param {any} injector
 */
function wholeRuns(injector) {
  const runner = injector.injectFunction(vitest?.factory);
  const sample = JSON.parse(process.env["HOLDFAST_MUTATION_SAMPLE"] ?? "");
  const runOnce = runner.mutantRun.bind(runner);
  /** @param {{ activeMutant: { id: string }, testFilter?: string[] }} options */
  runner.mutantRun = async (options) => {
    // Stryker cannot sample mutants, but it leaves errors out of the score.
    if (!isSampled(options.activeMutant.id, sample)) {
      return { status: "error", errorMessage: "not in the sample" };
    }
    const testCount = options.testFilter?.length ?? 1;
    for (let run = 0; run < RUNS_MAX; run += 1) {
      const result = await runOnce(options).catch(brokenRun);
      if (result.status !== "survived" || result.nrOfTests >= testCount) return result;
    }
    return { status: "error", errorMessage: `tests were incomplete in ${RUNS_MAX} attempts` };
  };
  return runner;
}
wholeRuns.inject = ["$injector"];

/**
 * Handles an error thrown outside any test. The value may not be convertible to a string.
 *
 * @param {unknown} error
 */
function brokenRun(error) {
  return {
    status: "error",
    errorMessage: error instanceof Error ? error.message : "unknown error",
  };
}

export const strykerPlugins = [{ kind: "TestRunner", name: "whole-vitest", factory: wholeRuns }];
export { strykerValidationSchema } from "@stryker-mutator/vitest-runner";
