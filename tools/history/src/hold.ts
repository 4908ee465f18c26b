import { type Call, pairCalls } from "./call.ts";
import { type Conditions, conditionsOf } from "./conditions.ts";
import type { HistoryEvent } from "./history-event.ts";
import type { Interval } from "./interval.ts";

/** An interval in which a holder certainly relied on its lock. */
export interface Belief extends Interval {
  readonly hold: Hold;
  /** The grant or renewal that starts the interval. */
  readonly from: HistoryEvent;
}

/** The capacity that a shared holder declared, and the number of permits that it took. */
interface Share {
  readonly atMost: number;
  readonly units: number;
}

/** All information that a history has about one acquisition. */
export interface Hold {
  readonly hold: string;
  readonly name: string;
  /** The last process that had the hold. A ticket can transfer a hold between processes. */
  readonly process: string;
  /** In the order of the history. */
  readonly events: readonly HistoryEvent[];
  readonly calls: readonly Call[];
  readonly requested: HistoryEvent | undefined;
  /** The event that completed the acquire, with any outcome. */
  readonly completed: HistoryEvent | undefined;
  /** The event that completed the acquire, if it succeeded. */
  readonly granted: HistoryEvent | undefined;
  readonly token: bigint | undefined;
  /** Undefined for an exclusive lock. */
  readonly share: Share | undefined;
  /** When the holder requested the release, was notified of a loss or crashed, whichever came first. */
  readonly finalNs: number;
  /** The intervals in which the holder relied on the lock. They are disjoint, sorted and not empty. */
  readonly believed: readonly Belief[];
}

const HOLD_OPERATIONS: ReadonlySet<string> = new Set([
  "acquire",
  "wait",
  "renew",
  "release",
  "lost",
]);

/** Caches the holds of each history, with the length that the history had then. */
const cache = new WeakMap<
  readonly HistoryEvent[],
  { readonly length: number; readonly holds: readonly Hold[] }
>();

/**
 * Returns the holds of a history, ordered by their first events. The result is cached because every checker needs it,
 * so the caller may append events to a history but must not otherwise modify it.
 */
export function holdsOf(history: readonly HistoryEvent[]): readonly Hold[] {
  const before = cache.get(history);
  if (before?.length === history.length) return before.holds;
  const holds = newHoldsOf(history);
  cache.set(history, { length: history.length, holds });
  return holds;
}

function newHoldsOf(history: readonly HistoryEvent[]): readonly Hold[] {
  const { crashNs } = conditionsOf(history);
  const groups = new Map<string, HistoryEvent[]>();
  for (const event of history) {
    if (!HOLD_OPERATIONS.has(event.operation)) continue;
    const group = groups.get(event.hold);
    if (group === undefined) groups.set(event.hold, [event]);
    else group.push(event);
  }
  return [...groups.values()].map((events) => holdOf(events, crashNs));
}

function holdOf(events: readonly HistoryEvent[], crashNs: ReadonlyMap<string, number>): Hold {
  const acquires = events.filter(({ operation }) => operation === "acquire");
  const completed = acquires.find(({ phase }) => phase !== "invoke");
  const granted = completed?.phase === "ok" ? completed : undefined;
  const process = events.at(-1)?.process ?? "";
  const believed: Belief[] = [];
  const requested = acquires.find(({ phase }) => phase === "invoke");
  const hold: Hold = {
    hold: events[0]?.hold ?? "",
    name: events[0]?.name ?? "",
    process,
    events,
    calls: pairCalls(events).calls,
    requested,
    completed,
    granted,
    token: granted?.token === undefined ? undefined : BigInt(granted.token),
    share: shareOf(requested),
    finalNs: Math.min(
      events.find(isFinal)?.atNs ?? Number.POSITIVE_INFINITY,
      crashNs.get(process) ?? Number.POSITIVE_INFINITY,
    ),
    believed,
  };
  for (const event of events) if (isProof(event)) believe(believed, hold, event);
  return hold;
}

function shareOf(requested: HistoryEvent | undefined): Share | undefined {
  const { units, atMost = Number.POSITIVE_INFINITY } = requested ?? {};
  return units === undefined ? undefined : { atMost, units };
}

/** The interval from the request until it completed or its process crashed. */
export function waitOf({ requested, completed, process }: Hold, conditions: Conditions): Interval {
  const { crashNs, endNs } = conditions;
  const leftNs = completed?.atNs ?? crashNs.get(process) ?? endNs;
  return { startNs: requested?.atNs ?? leftNs, endNs: leftNs };
}

export function excludeEachOther(one: Hold, other: Hold): boolean {
  return one.share === undefined || other.share === undefined;
}

/**
 * Starts or extends a belief after a grant or renewal. A belief lasts until the lease expires or `finalNs` is reached.
 */
function believe(believed: Belief[], hold: Hold, from: HistoryEvent): void {
  const validNs = from.validUntilNs ?? Number.POSITIVE_INFINITY;
  const belief = { startNs: from.atNs, endNs: Math.min(validNs, hold.finalNs), hold, from };
  const last = believed.at(-1);
  if (belief.startNs >= belief.endNs) return;
  if (last === undefined || last.endNs < belief.startNs) believed.push(belief);
  else believed[believed.length - 1] = { ...last, endNs: belief.endNs };
}

function isProof({ operation, phase }: HistoryEvent): boolean {
  return phase === "ok" && (operation === "acquire" || operation === "renew");
}

function isFinal({ operation, phase }: HistoryEvent): boolean {
  return operation === "lost" || (operation === "release" && phase === "invoke");
}
