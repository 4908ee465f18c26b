import { byName } from "../by-name.ts";
import type { CheckOptions } from "../check-options.ts";
import type { HistoryEvent } from "../history-event.ts";
import { holdsOf } from "../hold.ts";
import { searchLinearization, type Verdict } from "../linearizability/search.ts";
import { stepsOf } from "../linearizability/step.ts";
import type { Violation } from "../violation.ts";

const STEPS_MAX = 200_000;

/**
 * Checks that the successful operations of exclusive holders have a valid sequential order for each lock name. In that
 * order, each operation takes effect between its invocation and completion, there is one holder at a time, tokens
 * increase, and no lock expires before its lease does.
 *
 * A search that reaches `stepsMax` reports no violation; {@link verdictsOf} returns `unknown` for it.
 */
export function checkLinearizability(
  history: readonly HistoryEvent[],
  options: CheckOptions,
): readonly Violation[] {
  return [...verdictsOf(history, options)].flatMap(([name, verdict]) =>
    verdict.result === "impossible" ? [violation(name, verdict)] : [],
  );
}

/** Returns the result of the search for each lock name. */
export function verdictsOf(
  history: readonly HistoryEvent[],
  { stepsMax = STEPS_MAX }: CheckOptions,
): ReadonlyMap<string, Verdict> {
  const names = [...byName(holdsOf(history).filter(({ share }) => share === undefined))];
  return new Map(
    names.map(([name, holds]) => [name, searchLinearization(stepsOf(holds), stepsMax)]),
  );
}

function violation(
  name: string,
  { last, next }: Extract<Verdict, { result: "impossible" }>,
): Violation {
  const what = next.map(({ kind, hold }) => `${kind} of ${hold.hold}`).join(", ");
  const when = last === undefined ? "at the beginning" : `after ${last.kind} of ${last.hold.hold}`;
  const events = [...(last?.events ?? []), ...next.flatMap((step) => step.events)];
  return {
    checker: "linearizability",
    name,
    message: `the history is not linearizable: ${when}, none of these can follow: ${what}`,
    events: events.sort((one, other) => one.atNs - other.atNs),
  };
}
