import { cpus } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import type { Reporter } from "vitest/node";

/** This many files run at any load, so that the tests also finish on a busy machine. */
const RUNNING_FILE_COUNT_MIN = 2;
const IDLE_CORE_COUNT_MIN = 0.5;
const SAMPLE_MS = 500;

/**
 * Delays each test file until the machine has spare CPU time. Some long tests only wait, and others start a dozen
 * processes, so any fixed number of workers either wastes time or overloads the machine until requests time out.
 *
 * This is a reporter because a worker awaits `onTestModuleQueued` before it loads a file.
 */
export class LoadLimiter implements Reporter {
  #runningCount = 0;
  #lastAdmission = Promise.resolve();

  onTestModuleQueued(): Promise<void> {
    this.#lastAdmission = this.#lastAdmission.then(() => this.#admit());
    return this.#lastAdmission;
  }

  onTestModuleEnd(): void {
    this.#runningCount -= 1;
  }

  async #admit(): Promise<void> {
    while (this.#runningCount >= RUNNING_FILE_COUNT_MIN) {
      if ((await idleCoreCount()) >= IDLE_CORE_COUNT_MIN) break;
    }
    this.#runningCount += 1;
  }
}

async function idleCoreCount(): Promise<number> {
  const idleMs = (): number => cpus().reduce((sum, { times }) => sum + times.idle, 0);
  const [startIdleMs, startedAtMs] = [idleMs(), performance.now()];
  await sleep(SAMPLE_MS);
  return (idleMs() - startIdleMs) / (performance.now() - startedAtMs);
}
