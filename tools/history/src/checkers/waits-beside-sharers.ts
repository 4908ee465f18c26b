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
 * Who waited for too long for a lock that others share. Times of faults and pauses do not count.
 *
 * - A reader, for `wakeUpMs` in which all others that had the lock or wanted it were readers too.
 * - Anybody, past whom others were let in to share the lock who had asked later, for `turnMs`: as a writer whom readers keep out.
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
      const passed = gaps(wait, conditions.faults).flatMap((calm) => passing(calm, sharing));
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

/** From the first to the last grant of those who asked in that time. */
function passing({ startNs, endNs }: Interval, sharing: readonly Hold[]): readonly Interval[] {
  const grants = sharing.flatMap(({ asked, granted }) =>
    asked && granted && asked.atNs > startNs && granted.atNs < endNs ? [granted.atNs] : [],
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
