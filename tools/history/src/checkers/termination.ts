import { pairCalls } from "../call.ts";
import { conditionsOf } from "../conditions.ts";
import type { HistoryEvent } from "../history-event.ts";
import type { Violation } from "../violation.ts";

/**
 * Checks that every call completed, unless its process crashed, and that every completion has an invocation. If the
 * second check fails, the history is malformed and the other checkers are unreliable.
 */
export function checkTermination(history: readonly HistoryEvent[]): readonly Violation[] {
  const { crashNs } = conditionsOf(history);
  const { calls, orphans } = pairCalls(history);
  const open = calls.filter(({ invoke, end }) => end === undefined && !crashNs.has(invoke.process));
  return [
    ...open.map(({ invoke }) => violation(invoke, "never completed")),
    ...orphans.map((event) => violation(event, `ended with ${event.phase} without an invocation`)),
  ];
}

function violation(event: HistoryEvent, what: string): Violation {
  return {
    checker: "termination",
    name: event.name,
    message: `${event.operation} of ${event.hold} ${what}`,
    events: [event],
  };
}
