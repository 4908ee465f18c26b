import type { Lease } from "../lease.ts";
import { LockError } from "../lock-error.ts";
import type { AcquireSettings } from "../settings.ts";

/** The part of a call's context with which `acquireAll` requests several names in one round trip. */
export interface Speculation {
  /** True if earlier names of the set are not held yet. The call must then make a single attempt and not wait. */
  readonly isAhead: boolean;
  /**
   * Whether the call's first attempt was granted. The `Locks` sets it only if it will settle without waiting for a
   * holder. Otherwise the call is an ordinary acquire.
   */
  isGranted?: Promise<boolean> | undefined;
  /** The promise that the `Locks` returned for the call. */
  promise?: Promise<unknown>;
}

/**
 * With `waitMs: 0`, two sets that each took one name would both fail. With `minHoldMs`, a caller that finds the lock
 * held concludes that the work has been done, so the lock must not be taken tentatively.
 */
export function maySpeculate({ waitMs, minHoldMs }: AcquireSettings): boolean {
  return waitMs !== 0 && minHoldMs === undefined;
}

/** Runs a single attempt, which may throw synchronously. A refusal rejects, because `acquire` must return a lease. */
export async function attemptAhead<Held extends Lease>(
  lockName: string,
  attempt: () => Promise<Held | undefined>,
): Promise<Held> {
  const lease = await attempt();
  if (lease !== undefined) return lease;
  const message = `lock ${JSON.stringify(lockName)} was not acquired: it is held by another caller`;
  throw new LockError("WAIT_TIMEOUT", message, { lockName });
}

/** Records the promise of a call that cannot wait for a holder, and returns it. */
export function reportAttempt<Value>(
  speculation: Speculation | undefined,
  promise: Promise<Value>,
): Promise<Value> {
  if (speculation === undefined) return promise;
  speculation.isGranted = isFulfilled(promise);
  speculation.promise = promise;
  return promise;
}

export function isFulfilled(promise: Promise<unknown>): Promise<boolean> {
  return promise.then(
    () => true,
    () => false,
  );
}
