import { byName } from "../by-name.ts";
import type { CheckOptions } from "../check-options.ts";
import { type Conditions, conditionsOf } from "../conditions.ts";
import type { HistoryEvent } from "../history-event.ts";
import { type Hold, holdsOf } from "../hold.ts";
import { inversions, type Ranked } from "../precedence.ts";
import type { Violation } from "../violation.ts";

interface QueueEntry extends Ranked<number> {
  readonly hold: Hold;
}

/**
 * With `fair`, checks that a waiter that was queued (the `wait` event) before another request began is granted first.
 *
 * A waiter that gave up counts as overtaken by every later request that was granted while it waited. Shared holders are
 * admitted together and can be notified in any order. A wait that overlaps a fault or pause is ignored, because the
 * waiter may have lost its position. Runs in O(n log n).
 */
export function checkFifo(
  history: readonly HistoryEvent[],
  { fair = false, settleMs }: CheckOptions,
): readonly Violation[] {
  if (!fair) return [];
  const conditions = conditionsOf(history, settleMs);
  return [...byName(holdsOf(history)).values()].flatMap((holds) =>
    inversions<QueueEntry>(holds.flatMap((hold) => queueEntryOf(hold, conditions)))
      .filter(([, { hold }]) => hold.believed.length > 0)
      .map(([earlier, later]) => violation(earlier.hold, later.hold)),
  );
}

/** The interval from the request until it was queued, ranked by when it was granted or cancelled. */
function queueEntryOf(hold: Hold, { faults, crashNs, endNs }: Conditions): readonly QueueEntry[] {
  const { requested, completed } = hold;
  if (requested === undefined || completed?.phase === "unknown") return [];
  const rank = completed?.atNs ?? crashNs.get(hold.process) ?? endNs;
  const isDisturbed = faults.some(
    (fault) => fault.startNs <= rank && requested.atNs <= fault.endNs,
  );
  const isDead = hold.granted !== undefined && hold.believed.length === 0;
  const queued = hold.events.find(({ operation }) => operation === "wait");
  const neverNs = Number.POSITIVE_INFINITY;
  const queuedNs = isDisturbed || isDead ? neverNs : (queued?.atNs ?? neverNs);
  const isShared = hold.share !== undefined;
  return [{ startNs: requested.atNs, endNs: queuedNs, rank, isShared, hold }];
}

function violation(earlier: Hold, later: Hold): Violation {
  const proof = [...earlier.events, ...later.events].filter(
    ({ operation }) => operation === "acquire" || operation === "wait",
  );
  return {
    checker: "fifo",
    name: later.name,
    message: `${later.hold} was served before ${earlier.hold}, which was already queued`,
    events: proof.sort((one, other) => one.atNs - other.atNs),
  };
}
