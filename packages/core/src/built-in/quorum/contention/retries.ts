import type { Clock, Timer } from "../../../time/clock.ts";
import type { Ballot } from "../votes/ballot.ts";

/** Retry delays for a member that the previous holder is releasing. That takes about one round trip. */
export const RETRY_DELAYS_MS: readonly number[] = [5, 10, 20, 40];
/** Retry delays after a new turn. A holder without a turn can release at any time, and the lock is idle until the next retry. */
export const NEW_TURN_DELAYS_MS: readonly number[] = [5, 5, 5, 5, 5, 10, 10, 10, 10, 10];
/** Retries beyond the usual number end after this time. Each adds a round trip, during which the round keeps its votes. */
const EXTRA_RETRY_MS_MAX = 75;
/** The delay of all further retries, which follow only while the round waits for a silent member. */
const STALLED_RETRY_MS = 20;

/** The schedule on which one acquire round retries the members that report the lock as held. */
export class Retries {
  readonly #clock: Clock;
  readonly #startedAtMs: number;
  readonly #delaysMs: readonly number[];
  readonly #timers = new Set<Timer>();

  constructor(clock: Clock, startedAtMs: number, delaysMs: readonly number[]) {
    this.#clock = clock;
    this.#startedAtMs = startedAtMs;
    this.#delaysMs = delaysMs;
  }

  /** True if the schedule has another retry for this member. */
  hasNext({ heldCount }: Ballot): boolean {
    const ageMs = this.#clock.monotonicMs() - this.#startedAtMs;
    return heldCount < (ageMs < EXTRA_RETRY_MS_MAX ? this.#delaysMs : RETRY_DELAYS_MS).length;
  }

  /** Reopens the ballot, and calls `ask` after the next delay unless the ballot has timed out. */
  start(ballot: Ballot, ask: () => void): void {
    const delayMs = this.#delaysMs[ballot.heldCount] ?? STALLED_RETRY_MS;
    ballot.reopen();
    const timer = this.#clock.setTimer(delayMs, () => {
      this.#timers.delete(timer);
      if (ballot.state === "pending") ask();
    });
    this.#timers.add(timer);
  }

  stop(): void {
    for (const timer of this.#timers) timer.cancel();
  }
}
