import { byName } from "../by-name.ts";
import type { CheckOptions } from "../check-options.ts";
import { conditionsOf } from "../conditions.ts";
import type { HistoryEvent } from "../history-event.ts";
import { type Hold, holdsOf, waitOf } from "../hold.ts";
import { inMilliseconds } from "../in-milliseconds.ts";
import { gaps, type Interval, merged } from "../interval.ts";
import { possessionsOf } from "../possession.ts";
import type { Violation } from "../violation.ts";

type Finding = Omit<Violation, "checker">;

/**
 * Finds excessive waits for a lock that has shared holders. Faults and pauses do not count toward the bounds.
 *
 * - A reader waited for `wakeUpMs` while all other holders and waiters were readers.
 * - Later shared requests overtook a waiter for `turnMs`, as when readers starve a writer.
 */
export function waitsBesideSharers(
  history: readonly HistoryEvent[],
  options: CheckOptions,
): readonly Finding[] {
  const { settleMs, wakeUpMs = Number.POSITIVE_INFINITY, turnMs = wakeUpMs } = options;
  const conditions = conditionsOf(history, settleMs);
  return [...byName(holdsOf(history)).values()].flatMap((holds) => {
    const sharing = holds.filter(({ share, granted }) => share !== undefined && granted);
    if (sharing.length === 0) return [];
    const possessions = holds.flatMap((hold) =>
      isReader(hold) ? [] : possessionsOf(hold, conditions, options),
    );
    const taken = merged([...conditions.faults, ...possessions]);
    return holds.flatMap((hold) => {
      const wait = waitOf(hold, conditions);
      const idle = isReader(hold) ? gaps(wait, taken) : [];
      const excused = merged([...conditions.faults, ...behindOwnCalls(hold, wait, holds)]);
      const passed = gaps(wait, excused).flatMap((calm) => overtaking(calm, sharing));
      return [
        ...longer(idle, wakeUpMs).map(found(hold, "for a lock that had only shared holders")),
        ...longer(passed, turnMs).map(found(hold, "while later shared requests overtook it")),
      ].slice(0, 1);
    });
  });
}

function isReader({ share }: Hold): boolean {
  return share?.atMost === Number.POSITIVE_INFINITY;
}

/**
 * The calls of one client are served in FIFO order. A writer therefore joins the backend's queue only once its client's
 * earlier shared calls have released, and a shared call only once earlier calls of another kind have stopped waiting.
 */
function behindOwnCalls(
  { share, requested: own }: Hold,
  { startNs, endNs }: Interval,
  holds: readonly Hold[],
): readonly Interval[] {
  if (own === undefined) return [];
  return holds.flatMap((other) => {
    const { requested, completed, granted, finalNs } = other;
    const isAhead = requested?.client === own.client && requested.atNs < own.atNs;
    const isSameKind = other.share?.atMost === share?.atMost && other.share?.units === share?.units;
    if (!isAhead || isSameKind) return [];
    const untilNs = share === undefined && granted ? finalNs : (completed?.atNs ?? finalNs);
    return untilNs > startNs && untilNs < endNs ? [{ startNs, endNs: untilNs }] : [];
  });
}

/** Returns the interval from the first to the last grant of the shared requests that began during the wait. */
function overtaking({ startNs, endNs }: Interval, sharing: readonly Hold[]): readonly Interval[] {
  const grants = sharing.flatMap(({ requested, granted }) =>
    requested && granted && requested.atNs > startNs && granted.atNs < endNs ? [granted.atNs] : [],
  );
  return grants.length === 0 ? [] : [{ startNs: Math.min(...grants), endNs: Math.max(...grants) }];
}

function longer(intervals: readonly Interval[], boundMs: number): readonly Interval[] {
  return intervals.filter(({ startNs, endNs }) => endNs - startNs > boundMs * 1e6);
}

function found({ hold, name, events }: Hold, what: string): (interval: Interval) => Finding {
  return ({ startNs, endNs }) => {
    const message = `${hold} waited ${inMilliseconds(endNs - startNs)} ${what}`;
    return { name, message, events };
  };
}
