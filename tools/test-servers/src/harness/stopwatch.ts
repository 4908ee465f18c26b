const TICK_MS = 10;
/** A timer is this late on an idle machine too. */
const LAG_MS_IGNORED = 2;

/**
 * Measures time for an upper bound in a test. The result omits timer lag, during which a loaded machine did not run
 * the process. For a lower bound, use `performance.now()`.
 */
export class Stopwatch implements Disposable {
  readonly #timer = setInterval(() => this.#count(), TICK_MS).unref();
  #countedAtMs = performance.now();
  #runningMs = 0;

  /** The time since the start, without timer lag. */
  get runningMs(): number {
    this.#count();
    return this.#runningMs;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #count(): void {
    const nowMs = performance.now();
    this.#runningMs += Math.min(nowMs - this.#countedAtMs, TICK_MS + LAG_MS_IGNORED);
    this.#countedAtMs = nowMs;
  }
}
