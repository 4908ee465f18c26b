import type { Lease } from "../../api/lease.ts";
import { LockError } from "../../api/lock-error.ts";
import type { AcquireSettings } from "../options/settings.ts";

/** The request for one name of a set. */
export interface NameRequest {
  readonly name: string;
  readonly lease: Promise<Lease>;
  /** Whether the first attempt was granted. Undefined if the request may wait for a holder before that is known. */
  readonly isGranted?: Promise<boolean> | undefined;
}

/**
 * With `waitMs: 0`, two sets that each took one name would both fail. With `minHoldMs`, a caller that finds the lock
 * held concludes that the work has been done, so the lock must not be taken tentatively.
 */
export function maySpeculate({ waitMs, minHoldMs }: AcquireSettings): boolean {
  return waitMs !== 0 && minHoldMs === undefined;
}

/** Runs a single attempt, which may throw synchronously. A refusal rejects with the error for a set that is out of time. */
export async function attemptAhead(
  lockName: string,
  attempt: () => Promise<Lease | undefined>,
): Promise<Lease> {
  const lease = await attempt();
  if (lease !== undefined) return lease;
  const message = `lock ${JSON.stringify(lockName)} was not acquired: it is held by another caller`;
  throw new LockError("WAIT_TIMEOUT", message, { lockName });
}

export function isFulfilled(promise: Promise<unknown>): Promise<boolean> {
  return promise.then(
    () => true,
    () => false,
  );
}
