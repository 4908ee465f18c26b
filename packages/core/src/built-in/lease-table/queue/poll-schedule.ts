import type { Reading } from "../rows/views.ts";
import { processesAhead } from "./queue-place.ts";

/** Each interval divides the next, so that the polls of different names coincide and share a statement. */
const INTERVALS_MS = [2, 4, 8, 16, 48, 96];
/** Queued waiters repeat their request at multiples of this interval, so that all of them share a statement. */
const REFRESH_MS_MIN = 960;
/** The number of processes at the front of a queue whose polls never slow down beyond the store's intervals. */
const FRONT_COUNT = 3;
const OUTSIDE_INTERVAL_MS_MAX = 2_000;
/** The longest poll interval, as a fraction of the time since the last grant. */
const HOLD_FRACTION = 1 / 4;
/** The fraction for the first waiter. A released lock stays unused until that waiter polls, which delays the whole queue. */
const FIRST_HOLD_FRACTION = 1 / 16;

interface Waiter {
  readonly id: string;
  /** The duration of the waiter's first request. */
  readonly writeMs: number;
  readonly waitedMs: number;
  /** When the last poll started. */
  readonly polledAtMs: number;
  /** The number of names that the process waits for. With many names, it polls less often. */
  readonly nameCount: number;
  readonly maxQueued: number;
}

/** Decides when waiters read and rewrite their rows. Times are on the monotonic clock. */
export class PollSchedule {
  readonly #frontIntervalsMs: readonly number[];
  readonly #backIntervalsMs: readonly number[];
  readonly #outsideIntervalsMs: readonly number[];
  readonly #refreshMs: number;
  readonly #offsetMs: number;
  readonly #firstFraction: number;

  /** `phase` is a random fraction. Without it, processes that start together would see room in the queue together. */
  constructor(phase: number, storeIntervalsMs?: readonly number[]) {
    const intervalsMs = storeIntervalsMs ?? INTERVALS_MS;
    const longestMs = Math.max(...intervalsMs);
    const refreshMs = Math.max(REFRESH_MS_MIN, 2 * longestMs);
    this.#refreshMs = refreshMs;
    this.#offsetMs = Math.floor(phase * 2 * refreshMs);
    // A store sets its own intervals if its reads are billed or throttled.
    this.#firstFraction = storeIntervalsMs ? HOLD_FRACTION : FIRST_HOLD_FRACTION;
    this.#frontIntervalsMs = intervalsMs;
    this.#backIntervalsMs = [...intervalsMs, refreshMs / 2];
    this.#outsideIntervalsMs = [longestMs, refreshMs / 2, refreshMs, 2 * refreshMs].filter(
      (intervalMs) => intervalMs <= OUTSIDE_INTERVAL_MS_MAX,
    );
  }

  /** When a queued waiter must repeat the request that it sent at `sentAtMs`. */
  refreshAtMs(sentAtMs: number): number {
    return this.#nextMultiple(sentAtMs, this.#refreshMs);
  }

  /** The result can be in the past. */
  pollAtMs(nowMs: number, waiter: Waiter, reading: Reading): number {
    const intervalMs = this.#intervalMs(waiter, reading);
    // A round trip often outlasts the shortest interval. Skipping the next multiple would then double the delay.
    const isShortest = intervalMs === INTERVALS_MS[0];
    return this.#nextMultiple(isShortest ? waiter.polledAtMs : nowMs, intervalMs);
  }

  /** Polls are frequent only near the front of a queue that has moved recently. */
  #intervalMs(
    { id, writeMs, waitedMs, nameCount, maxQueued }: Waiter,
    { ledger, view, nowUs }: Reading,
  ): number {
    const position = [...ledger.waiters.keys()].indexOf(id);
    if (position < 0) return longestUpTo(waitedMs / 4, this.#outsideIntervalsMs);
    const sinceGrantMs = (nowUs - (view.state.holders.at(-1)?.token ?? view.stamp)) / 1_000;
    // Each waiter ahead needs two writes, to acquire and to release. Faster polls would only slow those writes down.
    const aheadMs = Math.max(2 + 4 * position, 2 * position * writeMs);
    const aheadCount = processesAhead(ledger, id);
    const fraction = position === 0 ? this.#firstFraction : HOLD_FRACTION;
    const wantedMs = Math.max(aheadMs, sinceGrantMs * fraction, nameCount / 2);
    if (aheadCount < FRONT_COUNT) return longestUpTo(wantedMs, this.#frontIntervalsMs);
    const intervalMs = longestUpTo(wantedMs, this.#backIntervalsMs);
    // In a queue that rarely moves, as in an election, an entry beyond the limit costs one write per outside interval.
    const isSurplus = aheadCount >= maxQueued && wantedMs > this.#refreshMs;
    return isSurplus ? longestUpTo(wantedMs, this.#outsideIntervalsMs) : intervalMs;
  }

  #nextMultiple(afterMs: number, intervalMs: number): number {
    return (Math.floor((afterMs + this.#offsetMs) / intervalMs) + 1) * intervalMs - this.#offsetMs;
  }
}

function longestUpTo(wantedMs: number, intervalsMs: readonly number[]): number {
  return intervalsMs.findLast((each) => each <= wantedMs) ?? Math.min(...intervalsMs);
}
