import { setTimeout as sleep } from "node:timers/promises";

const TICK_MS = 50;
/** A timer is this late on an idle machine too. */
const NORMAL_MS = 10;
/** About this many iterations of the event loop replace a connection and complete a request. */
const RECONNECT_ITERATION_COUNT = 12;

/** Sums up the time for which this process did not run, which time limits must allow for. */
export class Lag implements AsyncDisposable {
  #totalMs = 0;
  readonly #ticks: { readonly atMs: number; readonly lateMs: number }[] = [];
  #dueAtMs = performance.now() + TICK_MS;
  readonly #timer = setInterval(() => {
    const lateMs = this.totalMs - this.#totalMs;
    this.#totalMs += lateMs;
    this.#ticks.push({ atMs: Date.now(), lateMs });
    this.#dueAtMs = performance.now() + TICK_MS;
  }, TICK_MS);

  get totalMs(): number {
    return this.#totalMs + Math.max(0, performance.now() - this.#dueAtMs - NORMAL_MS);
  }

  /** How much the lag can have delayed a reconnect in the `spanMs` that ended at `endMs` since the epoch. */
  reconnectDelayMs(endMs: number, spanMs: number): number {
    const current = { atMs: Date.now(), lateMs: this.totalMs - this.#totalMs };
    return [...this.#ticks, current]
      .filter(({ atMs, lateMs }) => atMs > endMs - spanMs && atMs - lateMs <= endMs)
      .map(({ lateMs }) => lateMs)
      .sort((one, other) => other - one)
      .slice(0, RECONNECT_ITERATION_COUNT)
      .reduce((sum, lateMs) => sum + lateMs, 0);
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
