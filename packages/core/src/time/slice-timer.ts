import type { Clock, Timer } from "./clock.ts";

const SLICE_MS_MIN = 5;
/** A timer that fires at least this late indicates a blocked event loop. */
const LATE_MS_MIN = 5;
/** A real timer fires at most this early, because of rounding. */
const EARLY_MS_MAX = 2;

/**
 * Measures a timeout in unblocked time: monotonic time, less the time for which the event loop was blocked.
 *
 * A block shows only as a late timer, so a single timer would miss every block that ends before it is due. This timer
 * fires after each slice of the timeout and discounts its lateness. A block of any length costs at most one slice.
 */
export class SliceTimer implements Timer {
  readonly #clock: Clock;
  readonly #sliceMs: number;
  readonly #onSlice: (unblockedMs: number) => void;
  #isKept = true;
  #timer: Timer | undefined;
  /** The monotonic time from which the pending timer counts as late. */
  #lateAtMs = Number.POSITIVE_INFINITY;
  #blockedMs = 0;

  constructor(clock: Clock, sliceMs: number, onSlice: (unblockedMs: number) => void) {
    this.#clock = clock;
    this.#sliceMs = Math.max(SLICE_MS_MIN, sliceMs);
    this.#onSlice = onSlice;
  }

  get isSet(): boolean {
    return this.#timer !== undefined;
  }

  /** Converts the current monotonic time to unblocked time. */
  unblockedMs(nowMs: number = this.#clock.monotonicMs()): number {
    return Math.min(nowMs, this.#lateAtMs) - this.#blockedMs;
  }

  /** Calls `onSlice` after one slice, or at the unblocked time `endsAtMs` if that is sooner. */
  set(endsAtMs: number): void {
    const remainingMs = Math.max(0, endsAtMs - this.unblockedMs());
    this.#start(Math.ceil(Math.min(remainingMs, this.#sliceMs)), (wasLate) => {
      const unblockedMs = this.unblockedMs();
      // After a block, timers run before waiting responses are read. One more timer lets the loop poll for I/O.
      if (wasLate && unblockedMs >= endsAtMs) this.#start(0, () => this.#onSlice(unblockedMs));
      else this.#onSlice(unblockedMs);
    });
  }

  cancel(): void {
    this.#timer?.cancel();
    this.#settle();
  }

  keepAlive(isKept: boolean): boolean {
    this.#isKept = isKept;
    return this.#timer?.keepAlive?.(isKept) ?? false;
  }

  #start(delayMs: number, callback: (wasLate: boolean) => void): void {
    this.cancel();
    const dueAtMs = this.#clock.monotonicMs() + delayMs;
    this.#lateAtMs = dueAtMs + LATE_MS_MIN;
    const onFired = (): void => {
      // Fake timers can replace `setTimeout` without the clock. The slice has then passed although the clock has not.
      // A larger difference means that the clock itself was replaced.
      const earlyMs = dueAtMs - this.#clock.monotonicMs();
      if (earlyMs > EARLY_MS_MAX && earlyMs <= delayMs + EARLY_MS_MAX) this.#blockedMs -= earlyMs;
      callback(this.#settle());
    };
    this.#timer = this.#clock.setTimer(delayMs, onFired, { ref: this.#isKept });
  }

  /** Ends the current slice, and returns whether the event loop was blocked at its end. */
  #settle(): boolean {
    if (this.#timer === undefined) return false;
    const lateMs = this.#clock.monotonicMs() - this.#lateAtMs;
    this.#blockedMs += Math.max(0, lateMs);
    this.#lateAtMs = Number.POSITIVE_INFINITY;
    this.#timer = undefined;
    return lateMs >= 0;
  }
}
