import type { CheckOptions } from "../check-options.ts";
import type { HistoryEvent } from "../history-event.ts";
import type { Violation } from "../violation.ts";

/** Reports every `leftover` event and every entry of `leftovers`. */
export function checkLeaks(
  history: readonly HistoryEvent[],
  { leftovers = [] }: CheckOptions,
): readonly Violation[] {
  const recorded = history.filter(({ operation }) => operation === "leftover");
  return [
    ...recorded.map((event): Violation => {
      const message = `${event.detail ?? "a resource"} remained after the run`;
      return { checker: "leaks", name: event.name, message, events: [event] };
    }),
    ...leftovers.map((what): Violation => {
      return { checker: "leaks", name: "", message: `${what} remained after the run`, events: [] };
    }),
  ];
}
