import { withoutAsyncContext } from "./async-context.ts";
import type { Clock, Timer } from "./clock.ts";

/**
 * One timer for many deadlines, which fires at the earliest. It stays set when that deadline is withdrawn, because an
 * empty tick is cheaper than a timer for every deadline. A blocked event loop never postpones a deadline.
 *
 * `onWake` runs outside every caller's async context. It must check what is due, and call `wakeBy` for the rest.
 *
 * @example
 * ```ts
 * const timer = new WakeTimer(clock, () => sendDueHeartbeats());
 * timer.wakeBy(clock.monotonicMs() + 1_000);
 * ```
 */
export class WakeTimer {
  readonly #clock: Clock;
  readonly #onWake: () => void;
  readonly #nowMs: () => number;
  #isKept: boolean;
  #timer: Timer | undefined;
  /** Infinite while no timer is set. */
  #atMs: number = Number.POSITIVE_INFINITY;

  constructor(
    clock: Clock,
    onWake: () => void,
    options: {
      /** Reads the time in which deadlines are given, in milliseconds. Default: `clock.monotonicMs()`. */
      readonly nowMs?: () => number;
      /** Whether the timer keeps the process alive. Default: `true`. */
      readonly ref?: boolean;
    } = {},
  ) {
    this.#clock = clock;
    this.#onWake = onWake;
    this.#nowMs = options.nowMs ?? (() => clock.monotonicMs());
    this.#isKept = options.ref ?? true;
  }

  /** Makes the timer fire at `atMs`, unless it already fires sooner. */
  wakeBy(atMs: number): void {
    if (atMs < this.#atMs) this.#set(atMs);
  }

  /** Sets whether the timer keeps the process alive. */
  keepAlive(isKept: boolean): void {
    if (isKept === this.#isKept) return;
    this.#isKept = isKept;
    if (this.#timer !== undefined && !this.#timer.keepAlive?.(isKept)) this.#set(this.#atMs);
  }

  cancel(): void {
    this.#timer?.cancel();
    this.#clear();
  }

  #set(atMs: number): void {
    this.#timer?.cancel();
    this.#atMs = atMs;
    const delayMs = Math.max(0, Math.ceil(atMs - this.#nowMs()));
    const onFired = (): void => {
      this.#clear();
      this.#onWake();
    };
    this.#timer = withoutAsyncContext(() =>
      this.#clock.setTimer(delayMs, onFired, { ref: this.#isKept }),
    );
  }

  #clear(): void {
    this.#timer = undefined;
    this.#atMs = Number.POSITIVE_INFINITY;
  }
}
