import { performance } from "node:perf_hooks";
import { type RunnerTestCase, TestRunner } from "vitest";

/** The total time that a test may leave the event loop idle. */
const IDLE_MS_MAX = 2_000;
const CHECK_INTERVAL_MS = 100;

/**
 * Fails a test that hangs, as mutants often cause. Nearly all tests use a manual clock, so an idle event loop
 * indicates a hang on any machine, whereas a timeout would also fail a test that is only starved of CPU.
 */
export default class MutationRunner extends TestRunner {
  async runTask(test: RunnerTestCase): Promise<void> {
    const run = TestRunner.getTestFn(test);
    const start = performance.eventLoopUtilization();
    let timer: NodeJS.Timeout | undefined;
    const hang = new Promise<never>((_, reject) => {
      timer = setInterval(() => {
        if (performance.eventLoopUtilization(start).idle < IDLE_MS_MAX) return;
        reject(new Error(`the test hangs: the event loop was idle for ${IDLE_MS_MAX} ms`));
      }, CHECK_INTERVAL_MS);
    });
    try {
      await Promise.race([run(), hang]);
    } finally {
      clearInterval(timer);
    }
  }
}
