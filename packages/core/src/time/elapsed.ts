import type { Clock } from "./clock.ts";

/** The smallest gap between boot time and monotonic time that counts as a suspend. Smaller gaps are rounding errors. */
const SUSPEND_MS_MIN = 50;

/** Two clock readings that are further apart were separated by a pause of the process. */
const READING_MS_MAX = 10;
const READING_COUNT_MAX = 3;

/** How many suspends are recorded individually. No request stays in flight across that many. */
const SUSPENDS_MAX = 64;

/**
 * Measures elapsed time, including suspend.
 *
 * The monotonic clock stops while the machine is suspended, but leases keep expiring. The boot clock includes suspend
 * and is slower to read, so it is sampled only on renewal timers, in `assertValid`, and when the wall clock jumps
 * relative to the monotonic clock, as it does after a suspend.
 */
export class Elapsed {
  readonly #clock: Clock;
  readonly #originMs: number;
  #wallOffsetMs: number;
  #suspendedMs = 0;
  /** Detected suspends, oldest first. `totalMs` is cumulative. */
  readonly #suspends: { readonly totalMs: number; readonly noticedAtMs: number }[] = [];
  #forgottenMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
    const { monotonicMs, bootMs } = readTogether(clock);
    this.#originMs = bootMs - monotonicMs;
    this.#wallOffsetMs = clock.wallMs() - monotonicMs;
  }

  /**
   * Converts a monotonic reading to elapsed time. Suspends detected after the reading are excluded because they may have
   * happened after it, so a deadline computed from the result is never too late.
   */
  at(monotonicMs: number): number {
    for (let index = this.#suspends.length - 1; index >= 0; index -= 1) {
      const suspend = this.#suspends[index];
      if (suspend !== undefined && suspend.noticedAtMs <= monotonicMs) {
        return monotonicMs + suspend.totalMs;
      }
    }
    return monotonicMs + this.#forgottenMs;
  }

  /** Returns the elapsed time, including the suspends detected so far. */
  nowMs(): number {
    return this.#clock.monotonicMs() + this.#suspendedMs;
  }

  /**
   * Returns the elapsed time, sampling the boot clock only if the wall clock has jumped. This misses a suspend if the wall
   * clock was set back by the same amount. `assertValid` and the deadline timer still detect that case.
   */
  nowWatchfulMs(): number {
    const monotonicMs = this.#clock.monotonicMs();
    const wallOffsetMs = this.#clock.wallMs() - monotonicMs;
    if (Math.abs(wallOffsetMs - this.#wallOffsetMs) < SUSPEND_MS_MIN) {
      return monotonicMs + this.#suspendedMs;
    }
    return this.nowSampledMs();
  }

  /** Samples the boot clock and returns the elapsed time. */
  nowSampledMs(): number {
    const { monotonicMs, bootMs } = readTogether(this.#clock);
    const gapMs = bootMs - monotonicMs - this.#originMs;
    if (gapMs - this.#suspendedMs >= SUSPEND_MS_MIN) this.#notice(gapMs, monotonicMs);
    this.#wallOffsetMs = this.#clock.wallMs() - monotonicMs;
    return monotonicMs + this.#suspendedMs;
  }

  #notice(totalMs: number, noticedAtMs: number): void {
    this.#suspendedMs = totalMs;
    this.#suspends.push({ totalMs, noticedAtMs });
    if (this.#suspends.length > SUSPENDS_MAX) {
      this.#forgottenMs = this.#suspends.shift()?.totalMs ?? 0;
    }
  }
}

/** A pause between the two readings would count as a suspend, and would hide that much of the next real suspend. */
function readTogether(clock: Clock): { readonly monotonicMs: number; readonly bootMs: number } {
  let monotonicMs = clock.monotonicMs();
  for (let count = 1; ; count += 1) {
    const bootMs = clock.bootMs();
    const afterMs = clock.monotonicMs();
    if (afterMs - monotonicMs <= READING_MS_MAX || count === READING_COUNT_MAX)
      return { monotonicMs, bootMs };
    monotonicMs = afterMs;
  }
}
