import type { PostgresFault } from "../protocol/classify-error.ts";
import type { LockHost, Wanted } from "./held-lock.ts";

/** A non-blocking lock request. At most one of `answered` and `failed` is called, once. */
export interface TryCall extends Wanted {
  /** A cancelled request is skipped when its batch is sent. */
  readonly isCancelled: boolean;
  /** Set when the request is sent. */
  isSent: boolean;
  /** `position` is null if the lock is unavailable. */
  answered(position: string | null, sentAtMs: number, host: LockHost): void;
  failed(fault: PostgresFault): void;
}

/** The maximum number of requests in one statement. */
export const BATCH_MAX = 1_000;

/** Removes and returns the leading calls that can share one statement. */
export function takeBatch(calls: TryCall[]): TryCall[] {
  const [first] = calls;
  if (first === undefined) return [];
  const end = calls.findIndex((call, index) => index === BATCH_MAX || !canBatch(first, call));
  return calls.splice(0, end === -1 ? calls.length : end);
}

function canBatch(first: Wanted, call: Wanted): boolean {
  if (first.permits === undefined) return call.way === first.way && call.permits === undefined;
  const { atMost, units } = first.permits;
  const isSameSize = call.permits?.atMost === atMost && call.permits.units === units;
  return isSameSize && call.key === first.key && call.hasGate === first.hasGate;
}

/** Groups read requests by key, so that each advisory lock is requested once. */
export function groupByKey(calls: readonly TryCall[]): readonly (readonly TryCall[])[] {
  const byKey = new Map<string, TryCall[]>();
  for (const call of calls) {
    const group = byKey.get(call.key);
    if (group === undefined) byKey.set(call.key, [call]);
    else group.push(call);
  }
  return [...byKey.values()];
}
