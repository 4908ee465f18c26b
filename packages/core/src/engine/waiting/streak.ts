import type { Clock } from "../../time/clock.ts";

/** A polling waiter is unlikely to find a lock that is free for less than this time. */
const GAP_MS_MAX = 100;
/** The interval at which a process that keeps reacquiring a lock joins the backend's queue. */
const STREAK_MS_MAX = 1_000;
/** A queue whose server has just failed delays its waiters, which must not make a caller time out on a free lock. */
export const QUEUE_WAIT_MS_MIN = 5_000;

/**
 * Detects that this process acquires a lock again immediately after each release. Where the first waiter of the
 * backend's queue polls, such attempts always succeed, so they would starve that waiter without revealing it.
 */
export class Streak {
  readonly #clock: Clock;
  #startedAtMs = 0;
  #releasedAtMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  onRelease(): void {
    this.#releasedAtMs = this.#clock.monotonicMs();
  }

  /** Records a new request. Returns true if it should join the backend's queue. */
  onRequest(waitMs: number = Number.POSITIVE_INFINITY): boolean {
    const nowMs = this.#clock.monotonicMs();
    const isContinued = nowMs - this.#releasedAtMs <= GAP_MS_MAX;
    const isTooLong = isContinued && nowMs - this.#startedAtMs >= STREAK_MS_MAX;
    const joins = isTooLong && waitMs >= QUEUE_WAIT_MS_MIN;
    if (!isContinued || joins) this.#startedAtMs = nowMs;
    return joins;
  }
}
