import type { Clock } from "@holdfast/core";

/**
 * The main thread's monotonic time, as known in the worker. Each message carries the time at which it was posted, which
 * is a lower bound for the offset between the two clocks. A converted time is therefore never too late, so a deadline
 * that is computed from it is safe.
 */
export class MainClock {
  readonly #own: Clock;
  #offsetMs: number = Number.NEGATIVE_INFINITY;
  #heardAtMs: number = Number.NEGATIVE_INFINITY;

  constructor(own: Clock) {
    this.#own = own;
  }

  /** When the main thread posted its latest message. */
  get heardAtMs(): number {
    return this.#heardAtMs;
  }

  observe(postedAtMs: number): void {
    this.#heardAtMs = postedAtMs;
    this.#offsetMs = Math.max(this.#offsetMs, postedAtMs - this.#own.monotonicMs());
  }

  /** Discards the estimates from all but the latest message. */
  reset(): void {
    this.#offsetMs = this.#heardAtMs - this.#own.monotonicMs();
  }

  nowMs(): number {
    return this.convert(this.#own.monotonicMs());
  }

  /** Converts a reading of the worker's clock. */
  convert(ownMs: number): number {
    return ownMs + this.#offsetMs;
  }
}
