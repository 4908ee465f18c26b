import type { ManagedLease } from "../../api/lease.ts";
import { checkFunction } from "../../support/validation.ts";
import { NestedLease } from "../lease/nested-lease.ts";
import { unwrap } from "../lease/unwrap.ts";
import { runLocked } from "./run-locked.ts";

/**
 * Runs `work` under a lease that the caller already holds, so that calls with `reentrant: true` inside it use that
 * lease. `within` does not release the lease.
 *
 * @example
 * ```ts
 * await using lease = await locks.acquire("account/7");
 * await within(lease, () => locks.using("account/7", debit, { reentrant: true }));
 * ```
 * @throws {LockError} `LEASE_LOST` if the lease is not valid, or is lost before `work` settles. Errors from `work` are
 * rethrown.
 * @throws {TypeError} If `lease` is a set, or this copy of Holdfast did not create it.
 */
export async function within<Held extends ManagedLease, Result>(
  lease: Held,
  work: (lease: Held) => Result | PromiseLike<Result>,
): Promise<Result> {
  if (work instanceof Promise) {
    throw new TypeError(
      "work must be a function, not a promise; the work has already started outside the lease's context, so pass () => work() instead of work()",
    );
  }
  checkFunction(work, "work");
  const inner = unwrap(lease);
  // A set would pass for its first lease, and a nested call for another of its names would deadlock.
  if (inner === undefined || "leases" in lease) {
    throw new TypeError(
      "lease must be a lease that this copy of Holdfast created; for a set, pass each of its leases, and in a test, acquire one from memory()",
    );
  }
  inner.assertValid();
  const nested = new NestedLease(inner instanceof NestedLease ? inner.outer : inner);
  return await runLocked(nested, [nested], () => work(lease), { isReentrant: true });
}
