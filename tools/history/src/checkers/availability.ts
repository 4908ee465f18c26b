import { byName } from "../by-name.ts";
import type { CheckOptions } from "../check-options.ts";
import { type Conditions, conditionsOf } from "../conditions.ts";
import { countWhile } from "../count-while.ts";
import type { HistoryEvent } from "../history-event.ts";
import { type Hold, holdsOf } from "../hold.ts";
import { inMilliseconds } from "../in-milliseconds.ts";
import { type Interval, merged } from "../interval.ts";
import { possessionsOf } from "../possession.ts";
import type { Violation } from "../violation.ts";

/** Node.js rounds the start of a timer down to a millisecond, so a timeout can appear this much too short. */
const TIMER_EARLY_MS_MAX = 2;

/**
 * Reports an acquire that failed although the lock was certainly free from `availableMs` before it began until it
 * ended, with no fault or pause in that time. Aborted acquires are ignored, and so are acquires that reach their
 * `waitMs` while a new client connects.
 */
export function checkAvailability(
  history: readonly HistoryEvent[],
  options: CheckOptions,
): readonly Violation[] {
  const { availableMs, settleMs } = options;
  if (availableMs === undefined) return [];
  const conditions = conditionsOf(history, settleMs);
  const connectedNs = connectedTimesOf(history, settleMs);
  // If `waitMs` passes without a response, the code is `BACKEND_UNAVAILABLE`. `WAIT_TIMEOUT` means that the lock was held.
  const isConnecting = ({ phase, detail, client, atNs }: HistoryEvent): boolean =>
    phase === "unknown" &&
    detail === "BACKEND_UNAVAILABLE" &&
    atNs < (connectedNs.get(client) ?? 0);
  return [...byName(holdsOf(history)).values()].flatMap((holds) => {
    const taken = takenBy(holds, conditions, options);
    return holds.filter(wasRefused).flatMap((hold) => {
      const requested = hold.requested as HistoryEvent;
      const completed = hold.completed as HistoryEvent;
      const interval = { startNs: requested.atNs - availableMs * 1e6, endNs: completed.atNs };
      if (isConnecting(completed) && hasReachedWaitMs(requested, completed)) return [];
      if (isTaken(taken, interval, hold)) return [];
      return [violation(hold, requested, completed)];
    });
  });
}

/**
 * When each client had its first grant or refusal, but at most `settleMs` after its first acquire. The timeout of a wait
 * includes the time to load a driver, connect and create a table.
 */
function connectedTimesOf(
  history: readonly HistoryEvent[],
  settleMs = 0,
): ReadonlyMap<string, number> {
  const times = new Map<string, number>();
  for (const { operation, phase, client, atNs } of history) {
    if (operation !== "acquire" || phase === "unknown") continue;
    const latestNs = phase === "invoke" ? atNs + settleMs * 1e6 : atNs;
    times.set(client, Math.min(latestNs, times.get(client) ?? latestNs));
  }
  return times;
}

function hasReachedWaitMs(requested: HistoryEvent, completed: HistoryEvent): boolean {
  const { waitMs = Number.POSITIVE_INFINITY } = requested;
  return completed.atNs - requested.atNs >= (waitMs - TIMER_EARLY_MS_MAX) * 1e6;
}

function wasRefused({ requested, completed }: Hold): boolean {
  if (requested === undefined || completed === undefined || completed.phase === "ok") return false;
  return completed.detail !== "aborted";
}

/** An interval in which the lock may be held, or in which a fault makes its state unknown. */
interface Taken extends Interval {
  readonly hold?: Hold;
}

interface TakenTimes {
  /** Sorted by start time. */
  readonly taken: readonly Taken[];
  /** For each prefix of `taken`, the two intervals that end last. */
  readonly latest: readonly (readonly [first: Taken, second: Taken | undefined])[];
}

function takenBy(
  holds: readonly Hold[],
  conditions: Conditions,
  options: CheckOptions,
): TakenTimes {
  const possessions = holds.flatMap((hold) => possessionsOf(hold, conditions, options));
  const taken: Taken[] = [...merged(conditions.faults), ...possessions];
  taken.sort((one, other) => one.startNs - other.startNs);
  const latest: (readonly [Taken, Taken | undefined])[] = [];
  let first: Taken | undefined;
  let second: Taken | undefined;
  for (const next of taken) {
    if (first === undefined || next.endNs > first.endNs) [first, second] = [next, first];
    else if (second === undefined || next.endNs > second.endNs) second = next;
    latest.push([first, second]);
  }
  return { taken, latest };
}

/** Whether another hold may have had the lock at any time in the interval. */
function isTaken({ taken, latest }: TakenTimes, { startNs, endNs }: Interval, hold: Hold): boolean {
  const begun = countWhile(taken, (other) => other.startNs <= endNs);
  return (latest[begun - 1] ?? []).some(
    (other) => other !== undefined && other.hold !== hold && other.endNs >= startNs,
  );
}

function violation(hold: Hold, requested: HistoryEvent, completed: HistoryEvent): Violation {
  const took = inMilliseconds(completed.atNs - requested.atNs);
  return {
    checker: "availability",
    name: hold.name,
    message: `${hold.hold} ended with ${completed.phase} after ${took}, although the lock was free`,
    events: [requested, completed],
  };
}
