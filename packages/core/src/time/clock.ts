import { uptime } from "node:os";
import { BootClock, type BootReading, type BootTime } from "./boot-clock.ts";

/**
 * The source of time and timers for all of Holdfast. Replace it to control time in tests and simulations. The default
 * is {@link systemClock}.
 */
export interface Clock {
  /** Monotonic time in milliseconds, from an arbitrary origin. May stop while the machine is suspended. */
  monotonicMs(): number;
  /** Milliseconds since the Unix epoch. The wall clock never extends a lease. */
  wallMs(): number;
  /** Milliseconds since the machine booted, including suspend. A call takes microseconds; avoid it on hot paths. */
  bootMs(): number;
  /**
   * Calls `callback` once after at least `delayMs` milliseconds. The delay has no upper limit, and is negative if a
   * deadline has already passed. The timer keeps the process alive unless `ref` is `false`. Cancelling a timer that has
   * fired or was already cancelled has no effect.
   */
  setTimer(delayMs: number, callback: () => void, options?: { readonly ref?: boolean }): Timer;
}

/** A pending timer of a {@link Clock}. */
export interface Timer {
  cancel(): void;
  /** Sets whether the timer keeps the process alive. Returns `false`, or is absent, if the clock does not support this. */
  keepAlive?(isKept: boolean): boolean;
}

/** The longest delay that `setTimeout` accepts. With a longer delay it fires immediately. */
const TIMER_MS_MAX = 2 ** 31 - 1;

/** On Cloudflare Workers with an older compatibility date, a timer is a number without `ref` and `unref`. */
class SystemTimer implements Timer {
  #isKept: boolean;
  #handle: NodeJS.Timeout;

  constructor(delayMs: number, callback: () => void, ref: boolean) {
    this.#isKept = ref;
    // Node.js prints a warning for a negative delay.
    this.#handle = this.#arm(Math.max(0, delayMs), callback);
  }

  cancel(): void {
    clearTimeout(this.#handle);
  }

  keepAlive(isKept: boolean): boolean {
    this.#isKept = isKept;
    if (isKept) this.#handle.ref?.();
    else this.#handle.unref?.();
    return true;
  }

  /** Splits a delay above the platform's limit into several timers. */
  #arm(delayMs: number, callback: () => void): NodeJS.Timeout {
    const handle =
      delayMs <= TIMER_MS_MAX
        ? setTimeout(callback, delayMs)
        : setTimeout(() => {
            this.#handle = this.#arm(delayMs - TIMER_MS_MAX, callback);
          }, TIMER_MS_MAX);
    if (!this.#isKept) handle.unref?.();
    return handle;
  }
}

/** Formats a wall-clock time for messages, rounded up to whole seconds: `2026-12-24T18:00:00Z`. */
export function timeText(wallMs: number): string {
  const time = new Date(Math.ceil(wallMs / 1_000) * 1_000);
  return time.toISOString().replace(".000", "");
}

const bootClock = new BootClock({
  uptime: () => uptime(),
  hrtimeMs: () => Number(process.hrtime.bigint()) / 1e6,
  wallMs: () => Date.now(),
});
let lastReading: BootReading | undefined;

function sinceBootMs(): number {
  lastReading = bootClock.read();
  return lastReading.smoothMs;
}

/**
 * Reads `clock.bootMs()` with its error bounds. A clock that delegates to the system clock inherits that clock's
 * error. Any other clock is taken to be exact.
 */
export function readBootTime(clock: Clock): BootTime {
  const previous = lastReading;
  const nowMs = clock.bootMs();
  if (lastReading === undefined || lastReading === previous) {
    return { earliestMs: nowMs, latestMs: nowMs, source: "uptime" };
  }
  const { smoothMs, earliestMs, latestMs } = lastReading;
  const shiftMs = nowMs - smoothMs;
  return { ...lastReading, earliestMs: earliestMs + shiftMs, latestMs: latestMs + shiftMs };
}

/** The operating system's clocks and the runtime's timers. */
export const systemClock: Clock = {
  monotonicMs: () => performance.now(),
  wallMs: () => Date.now(),
  bootMs: sinceBootMs,
  setTimer: (delayMs, callback, options) =>
    new SystemTimer(delayMs, callback, options?.ref ?? true),
};
