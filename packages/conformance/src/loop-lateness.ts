import { systemClock, type Timer } from "@holdfast/core";

const TICK_MS = 2;

/**
 * Measures timer lag. A timer reports the loss of a lease, so cases that compare the report with a
 * deadline must allow for the time in which the event loop did not run.
 */
export class LoopLateness implements Disposable {
  #lateMsMax = 0;
  #dueMs = 0;
  #reachedMs = Number.NEGATIVE_INFINITY;
  #timer: Timer;

  constructor() {
    this.#timer = this.#arm();
  }

  /**
   * The monotonic time up to which every timer has fired. Timers fire in order, so it is the due time of the last tick,
   * however many pauses have followed. The largest lag is subtracted, because a pause just before a timer is set
   * postpones that timer.
   */
  get reachedMs(): number {
    return this.#reachedMs - this.#lateMsMax;
  }

  [Symbol.dispose](): void {
    this.#timer.cancel();
  }

  #arm(): Timer {
    this.#dueMs = systemClock.monotonicMs() + TICK_MS;
    return systemClock.setTimer(TICK_MS, () => {
      this.#reachedMs = this.#dueMs;
      this.#lateMsMax = Math.max(this.#lateMsMax, systemClock.monotonicMs() - this.#dueMs);
      this.#timer = this.#arm();
    });
  }
}
