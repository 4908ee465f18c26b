import type { HistoryEvent } from "../history-event.ts";
import type { Hold } from "../hold.ts";

/** An operation that certainly took effect, at one instant between its invocation and completion. */
export interface Step {
  readonly kind: "acquire" | "renew" | "release";
  readonly hold: Hold;
  readonly invokeNs: number;
  readonly returnNs: number;
  /** Set for an acquire with a known token. */
  readonly token: bigint | undefined;
  /** The earliest time at which the lock can become free without a release, unless it is renewed. */
  readonly freeFromNs: number;
  readonly events: readonly HistoryEvent[];
}

/**
 * Returns the steps of one lock, sorted by invocation time.
 *
 * Only the successful operations of granted holds are steps. An acquire with an unknown outcome is omitted: it may have
 * had no effect, and omitting it allows every order that including it would. This also applies if its release found the
 * lock on some members of a quorum.
 */
export function stepsOf(holds: readonly Hold[]): readonly Step[] {
  const steps = holds.flatMap((hold) => {
    const { requested, granted, token, calls } = hold;
    if (requested === undefined || granted === undefined) return [];
    const endsNs = endsFromNs(hold);
    const step = (kind: Step["kind"], invoke: HistoryEvent, end: HistoryEvent): Step => ({
      kind,
      hold,
      invokeNs: invoke.atNs,
      returnNs: end.atNs,
      token: kind === "acquire" ? token : undefined,
      freeFromNs: Math.min(end.validUntilNs ?? Number.POSITIVE_INFINITY, endsNs),
      events: [invoke, end],
    });
    const later = calls.flatMap(({ invoke, end }) => {
      const { operation } = invoke;
      if (end?.phase !== "ok" || (operation !== "renew" && operation !== "release")) return [];
      return [step(operation, invoke, end)];
    });
    return [step("acquire", requested, granted), ...later];
  });
  return steps.sort((one, other) => one.invokeNs - other.invokeNs);
}

/** The earliest time at which the hold can end before its deadline: at an unconfirmed release, a loss or a crash. */
function endsFromNs(hold: Hold): number {
  const doubtful = hold.calls.filter(
    ({ invoke, end }) =>
      (invoke.operation === "release" && end?.phase !== "ok") ||
      (invoke.operation === "renew" && end?.phase === "fail"),
  );
  const isReleased = hold.events.some(
    ({ operation, phase }) => operation === "release" && phase === "invoke",
  );
  const lost = hold.events.find(({ operation }) => operation === "lost");
  // Without a release, `finalNs` is the time of the loss or the crash.
  const finalNs = isReleased ? (lost?.atNs ?? Number.POSITIVE_INFINITY) : hold.finalNs;
  return Math.min(finalNs, ...doubtful.map(({ invoke }) => invoke.atNs));
}
