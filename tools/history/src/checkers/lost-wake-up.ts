import type { CheckOptions } from "../check-options.ts";
import type { HistoryEvent } from "../history-event.ts";
import { inMilliseconds } from "../in-milliseconds.ts";
import { longestWaits, vacanciesOf } from "../vacancy.ts";
import type { Violation } from "../violation.ts";
import { waitsBesideSharers } from "./waits-beside-sharers.ts";

/**
 * Reports a waiter that waits longer than `wakeUpMs` for a lock that is certainly free, and the findings of {@link
 * waitsBesideSharers}.
 *
 * A lock is certainly free when every grant is released or expired and no outcome is unknown. Faults and pauses do not
 * count toward the bound. Each free interval produces at most one violation, for its longest waiter.
 */
export function checkLostWakeUp(
  history: readonly HistoryEvent[],
  options: CheckOptions,
): readonly Violation[] {
  if (options.wakeUpMs === undefined) return [];
  const waits = longestWaits(history, vacanciesOf(history, options), options.wakeUpMs);
  const forgotten = waits.map(([{ name, after }, { requested, startNs, endNs }]) => ({
    name,
    message: `${requested.hold} waited ${inMilliseconds(endNs - startNs)} for a lock that was free`,
    events: [...(after?.events ?? []), requested],
  }));
  const found = [...forgotten, ...waitsBesideSharers(history, options)];
  return found.map((violation) => ({ ...violation, checker: "lost-wake-up" }));
}
