import { cpus } from "node:os";
import type { Plugin } from "vitest/config";
import type { Reporter, TestModule } from "vitest/node";

/** This many files run at any load, so that the tests also finish on a busy machine. */
const RUNNING_COUNT_MIN = 3;
/** With more idle time than this, in cores, another file may run. */
const IDLE_HIGH = 0.3;
/** With less, the next file that ends is not replaced. */
const IDLE_LOW = 0.05;
const SAMPLE_MS = 500;

/**
 * Runs just enough test files to keep the machine busy. Some tests only wait, and others start a dozen processes, so
 * any fixed number of workers either wastes time or overloads the machine until requests time out.
 */
export class LoadLimiter implements Reporter {
  /** Delays a file while its worker loads it. Workers do not await a reporter at that point. */
  readonly plugin: Plugin = {
    name: "load-limiter",
    // `--reporter` replaces the configured reporters, and without this one no further file would start.
    configureVitest: ({ vitest }) => {
      if (!vitest.config.reporters.includes(this)) vitest.config.reporters.push(this);
    },
    transform: async (_, file) => {
      if (!file.endsWith(".test.ts")) return;
      await new Promise<void>((start) => {
        this.#waiting.push({ file, start });
        this.#admit();
      });
    },
  };
  readonly #running = new Set<string>();
  readonly #waiting: { readonly file: string; start(): void }[] = [];
  #allowedCount = RUNNING_COUNT_MIN;
  #last = sample();

  onInit(): void {
    setInterval(() => this.#adjust(), SAMPLE_MS).unref();
  }

  onTestModuleEnd({ moduleId }: TestModule): void {
    this.#running.delete(moduleId);
    this.#admit();
  }

  #adjust(): void {
    const last = this.#last;
    this.#last = sample();
    const idleCount = (this.#last.idleMs - last.idleMs) / (this.#last.atMs - last.atMs);
    const { size } = this.#running;
    if (idleCount > IDLE_HIGH) this.#allowedCount = Math.max(RUNNING_COUNT_MIN, size + 1);
    if (idleCount < IDLE_LOW) this.#allowedCount = Math.max(RUNNING_COUNT_MIN, size - 1);
    this.#admit();
  }

  #admit(): void {
    const freeCount = Math.max(0, this.#allowedCount - this.#running.size);
    for (const { file, start } of this.#waiting.splice(0, freeCount)) {
      this.#running.add(file);
      start();
    }
  }
}

function sample(): { readonly idleMs: number; readonly atMs: number } {
  const idleMs = cpus().reduce((sum, { times }) => sum + times.idle, 0);
  return { idleMs, atMs: performance.now() };
}
