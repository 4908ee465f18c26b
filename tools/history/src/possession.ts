import type { Conditions } from "./conditions.ts";
import type { HistoryEvent } from "./history-event.ts";
import type { Hold } from "./hold.ts";
import type { Interval } from "./interval.ts";

/** Properties of the backend on which a history was recorded. */
export interface BackendFacts {
  /**
   * The longest time for which a request can still arrive after its caller gave up or crashed. Default: unlimited, in
   * which case a lock never counts as free after a process that used it has crashed.
   */
  readonly deliveryMs?: number;
  /** The recovery time that is allowed after a fault or pause. Default: 0. */
  readonly settleMs?: number;
  /** How a crashed holder's lock ends: after its TTL (the default), or immediately with its session. */
  readonly endsBy?: "ttl" | "session";
}

/** How a possession ended: by a release, by its TTL, or with its process. */
export type Ending = "release" | "ttl" | "crash";

/** An interval in which a hold may have had the lock on the backend. */
export interface Possession extends Interval {
  readonly hold: Hold;
  readonly ending: Ending;
}

const NEVER = Number.POSITIVE_INFINITY;
const NS_PER_MS = 1e6;
/** The backend's clock may be slow by this fraction of the TTL, plus `DRIFT_MS`. */
const DRIFT_SHARE = 0.01;
const DRIFT_MS = 2;

/**
 * Returns the intervals in which a hold may have had the lock.
 *
 * The first starts with the request. It ends when the backend reports that the hold does not have the lock, or when the
 * TTL has elapsed since the last moment at which it can have been set. A minimum hold can extend it to one TTL after
 * that hold ends.
 *
 * A second interval starts if the process crashes, because unrecorded requests may still be in flight and nothing will
 * release the locks that they acquire.
 */
export function possessionsOf(
  hold: Hold,
  conditions: Conditions,
  facts: BackendFacts,
): readonly Possession[] {
  const { requested, completed, granted, events, process } = hold;
  if (requested === undefined) return [];
  const { deliveryMs = NEVER, endsBy = "ttl" } = facts;
  const crashNs = conditions.crashNs.get(process) ?? NEVER;
  const refusedNs = completed?.phase === "fail" ? completed.atNs : NEVER;
  const releasedNs = Math.min(refusedNs, events.find(isOver)?.atNs ?? NEVER);
  const sessionEndNs = endsBy === "session" ? crashNs : NEVER;
  const ttlNs = ttlNsOf(requested);
  const setNs = setUntilNs(hold, crashNs, deliveryMs * NS_PER_MS);
  const { minHoldMs } = requested;
  const keptNs = minHoldMs && granted ? granted.atNs + minHoldMs * NS_PER_MS + ttlNs : 0;
  const endNs = Math.min(sessionEndNs, Math.max(keptNs, Math.min(releasedNs, setNs + ttlNs)));
  const byTime = crashNs <= endNs ? "crash" : "ttl";
  const ending = endNs === releasedNs ? "release" : byTime;
  const own: Possession = { startNs: requested.atNs, endNs, hold, ending };
  if (crashNs === NEVER || deliveryMs === 0 || endsBy === "session") return [own];
  const inFlightEndNs = crashNs + deliveryMs * NS_PER_MS + ttlNs;
  return [own, { startNs: crashNs, endNs: inFlightEndNs, hold, ending: "crash" }];
}

/** Whether the event shows that the backend no longer has this hold's lock. */
function isOver({ operation, phase }: HistoryEvent): boolean {
  if (operation === "release") return phase === "ok" || phase === "fail";
  return operation === "renew" && phase === "fail";
}

/** The longest real duration of the requested TTL, allowing for clock drift. */
function ttlNsOf({ ttlMs = NEVER }: HistoryEvent): number {
  return (ttlMs * (1 + DRIFT_SHARE) + DRIFT_MS) * NS_PER_MS;
}

/** The latest time at which a request of the hold can have set its TTL. */
function setUntilNs(hold: Hold, crashNs: number, deliveryNs: number): number {
  return hold.calls.reduce((latestNs, { invoke, end }) => {
    if (invoke.operation !== "acquire" && invoke.operation !== "renew") return latestNs;
    const isCertain = end !== undefined && end.phase !== "unknown";
    const arrivedNs = isCertain ? end.atNs : (end?.atNs ?? crashNs) + deliveryNs;
    return Math.max(latestNs, arrivedNs);
  }, 0);
}
