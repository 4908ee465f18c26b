import type { CheckOptions } from "../check-options.ts";
import { actsBy, conditionsOf } from "../conditions.ts";
import type { HistoryEvent } from "../history-event.ts";
import { type Hold, holdsOf } from "../hold.ts";
import { inMilliseconds } from "../in-milliseconds.ts";
import type { Violation } from "../violation.ts";

/**
 * Checks that a holder is notified within `noticeMs` after its lease expires or its renewal is refused, unless it
 * requested the release or crashed first. The bound restarts when a paused process resumes.
 */
export function checkLossNotice(
  history: readonly HistoryEvent[],
  { noticeMs }: CheckOptions,
): readonly Violation[] {
  if (noticeMs === undefined) return [];
  const conditions = conditionsOf(history);
  return holdsOf(history).flatMap((hold) => {
    const pauses = conditions.pauses.get(hold.process);
    const late = causesOf(hold).find(({ atNs, untilNs }) => {
      const notifiedNs = Math.min(hold.finalNs, untilNs, conditions.endNs);
      return notifiedNs > actsBy(atNs, noticeMs * 1e6, pauses);
    });
    return late === undefined ? [] : [violation(hold, late)];
  });
}

/** An event after which the holder must be notified of a loss. */
interface Cause {
  readonly atNs: number;
  /** When a late renewal made the lease valid again, so that no notification was needed. */
  readonly untilNs: number;
  readonly what: string;
  readonly event: HistoryEvent;
}

function causesOf(hold: Hold): readonly Cause[] {
  const { granted, believed, finalNs, events } = hold;
  const [never, over] = [Number.POSITIVE_INFINITY, "its lease had expired"];
  const causes: Cause[] = believed.flatMap(({ endNs, from }, index) => {
    const untilNs = believed[index + 1]?.startNs ?? never;
    return endNs < finalNs ? [{ atNs: endNs, untilNs, what: over, event: from }] : [];
  });
  if (granted !== undefined && granted.atNs < finalNs && believed[0]?.from !== granted) {
    const untilNs = believed[0]?.startNs ?? never;
    causes.unshift({ atNs: granted.atNs, untilNs, what: `${over} when granted`, event: granted });
  }
  const refused = events.find(({ operation, phase }) => operation === "renew" && phase === "fail");
  if (refused === undefined) return causes;
  const what = "its renewal was refused";
  return [...causes, { atNs: refused.atNs, untilNs: never, what, event: refused }];
}

function violation(hold: Hold, cause: Cause): Violation {
  const notice = hold.events.find(({ operation }) => operation === "lost");
  const when =
    notice === undefined
      ? "was not notified"
      : `was notified ${inMilliseconds(notice.atNs - cause.atNs)} later`;
  const granted = hold.granted === undefined ? [] : [hold.granted];
  const events = new Set([...granted, cause.event, ...(notice === undefined ? [] : [notice])]);
  return {
    checker: "loss-told",
    name: hold.name,
    message: `${cause.what} and ${hold.hold} ${when}`,
    events: [...events],
  };
}
