import { setTimeout as sleep } from "node:timers/promises";

const TICK_MS = 50;
/** A timer is this late on an idle machine too. */
const NORMAL_MS = 10;

/** Sums up the time for which this process did not run, which time limits must allow for. */
export class Lag implements AsyncDisposable {
  #totalMs = 0;
  #dueAtMs = performance.now() + TICK_MS;
  readonly #timer = setInterval(() => {
    this.#totalMs = this.totalMs;
    this.#dueAtMs = performance.now() + TICK_MS;
  }, TICK_MS);

  get totalMs(): number {
    return this.#totalMs + Math.max(0, performance.now() - this.#dueAtMs - NORMAL_MS);
  }

  /** Resolves once `durationMs` plus the lag since this call has passed. */
  async sleep(durationMs: number): Promise<void> {
    const endsAtMs = performance.now() - this.totalMs + durationMs;
    while (performance.now() - this.totalMs < endsAtMs) await sleep(TICK_MS);
  }

  /** Settles like `promise`, or rejects once `limitMs` plus the lag since this call has passed. */
  async within<Value>(limitMs: number, goal: string, promise: Promise<Value>): Promise<Value> {
    const endsAtMs = performance.now() - this.totalMs + limitMs;
    const settled = promise.then(
      () => true,
      () => true,
    );
    while (!(await Promise.race([settled, sleep(TICK_MS, false)]))) {
      if (performance.now() - this.totalMs > endsAtMs) {
        throw new Error(`not within ${limitMs} ms: ${goal}`);
      }
    }
    return await promise;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearInterval(this.#timer);
  }
}
