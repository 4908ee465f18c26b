import {
  type CheckerName,
  type CheckOptions,
  checkers,
  type HistoryEvent,
  type Hold,
  holdsOf,
  inOrder,
  type Violation,
} from "@holdfast/history";
import { nsOf } from "../world/nanoseconds.ts";
import type { Scenario } from "./scenario.ts";

/** The step limit of the linearizability search. Most histories need far fewer steps. */
const OPTIONS: CheckOptions = { stepsMax: 5_000 };
/** A token modulo this value is the number of local hand-offs since the backend's grant. */
const LOCAL_INDEXES = 64n;
/** A lease is valid for its TTL from the send, minus at most 3% and 7 ms for clock drift. */
const SENT_SHARE = 0.97;
const SENT_MS = 7;

/**
 * Runs the history checkers that apply to the scenario. If the backend can lose locks but tokens still increase, the
 * fenced resource must stay consistent.
 */
export function checkHistory(
  history: readonly HistoryEvent[],
  { isExclusive, isFenced, isSearched }: HistoryFacts,
): readonly Violation[] {
  const ordered = inOrder(history);
  const found = check(ordered, ["termination"]);
  if (isExclusive) found.push(...check(ordered, ["exclusion", "ownership"]));
  if (!isFenced) return found;
  if (!isExclusive) {
    found.push(...check(grantedByBackend(ordered), ["fencing-order"]));
    found.push(...check(ordered.map(withoutRefusal), ["fenced-resource"]));
    return found;
  }
  found.push(...check(ordered, ["fencing-order", "fenced-resource"]));
  if (isSearched) found.push(...check(ordered, ["linearizability"]));
  return found;
}

/** The guarantees that apply to a history. */
type HistoryFacts = Pick<Scenario, "isExclusive" | "isFenced" | "isSearched">;

function check(history: readonly HistoryEvent[], names: readonly CheckerName[]): Violation[] {
  return names.flatMap((name) => checkers[name](history, OPTIONS));
}

/**
 * Removes local hand-offs. A process that has not yet detected a loss can hand the lock off with older tokens, so only
 * the backend's grants are ordered.
 */
function grantedByBackend(history: readonly HistoryEvent[]): readonly HistoryEvent[] {
  const handedOff = new Set(
    holdsOf(history)
      .filter(isHandedOff)
      .map(({ hold }) => hold),
  );
  return history.filter(({ hold }) => !handedOff.has(hold));
}

/** Detects a hand-off by its local index, or by a grant whose request was sent for an earlier waiter that left. */
function isHandedOff({ requested, granted, token = 0n }: Hold): boolean {
  if (token % LOCAL_INDEXES > 0n) return true;
  const { atNs, ttlMs = 0 } = requested ?? { atNs: 0 };
  const sentNsMax =
    (granted?.validUntilNs ?? Number.POSITIVE_INFINITY) - nsOf(ttlMs * SENT_SHARE - SENT_MS);
  return sentNsMax < atNs;
}

/** The resource may legitimately reject a holder that has not yet detected its loss. */
function withoutRefusal(event: HistoryEvent): HistoryEvent {
  const isRefusal = /^(read|write)$/.test(event.operation) && event.phase === "fail";
  return isRefusal ? { ...event, phase: "unknown" } : event;
}
