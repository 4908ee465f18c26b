import { LockError } from "../../api/lock-error.ts";
import type { Share } from "../../provider/provider.ts";
import { framesOf } from "../lease/context.ts";
import type { HeldLease } from "../lease/held-lease.ts";
import { NestedLease } from "../lease/nested-lease.ts";
import type { AcquireSettings, Settings } from "../options/settings.ts";
import { abortedError } from "./aborted-error.ts";
import { closedError } from "./closed-error.ts";

/** The latest `once` that ran under each outer lease. */
const nestedJobs = new WeakMap<HeldLease, NestedLease>();

/**
 * The lease that a reentrant call runs under, if any. A lost lease is returned too: acquiring a new one would give
 * stale work a fresh fencing token.
 */
export function outerLease(settings: Settings, name: string): HeldLease | undefined {
  return framesOf(settings, name).find(({ kind }) => kind !== "plain")?.lease;
}

/**
 * Begins a nested call, which bypasses the queue and the limits, and is allowed while `close()` drains. Returns undefined
 * for a scheduled job that has already run under this lease in its period.
 */
export function reenter(
  outer: HeldLease,
  { share, signal, isScheduledJob, ownMinHoldMs }: AcquireSettings,
): NestedLease | undefined {
  if (outer.loss?.code === "PROVIDER_CLOSED") throw closedError(outer.name);
  if (signal?.aborted) throw abortedError(outer.name, signal, "not-applied");
  outer.assertValid();
  checkCovers(outer, share);
  if (isScheduledJob && nestedJobs.get(outer)?.isActive) return undefined;
  const nested = new NestedLease(outer, ownMinHoldMs);
  if (isScheduledJob) nestedJobs.set(outer, nested);
  return nested;
}

/** An upgrade is refused because it would have to wait for the outer call to end. */
function checkCovers({ name: lockName, holding }: HeldLease, wanted: Share | undefined): void {
  const held = holding.share;
  if (held === undefined) return;
  if (wanted !== undefined && wanted.atMost >= held.atMost && wanted.units <= held.units) return;
  const message =
    `lock ${JSON.stringify(lockName)} is held in shared mode by an outer call and cannot be upgraded ` +
    "to exclusive mode, a lower atMost or more units; release it first";
  throw new LockError("UNSUPPORTED", message, { lockName });
}
