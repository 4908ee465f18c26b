import { LockError } from "../../api/lock-error.ts";
import type { Share } from "../../provider/provider.ts";
import { admittedName } from "../../support/stored-name.ts";
import { framesOf } from "../lease/context.ts";
import type { HeldLease } from "../lease/held-lease.ts";
import type { Holding } from "../lease/holding.ts";
import { NestedLease } from "../lease/nested-lease.ts";
import type { AcquireSettings, Settings } from "../options/settings.ts";
import { fitsBeside, unitsOf } from "../options/share-options.ts";
import type { NameQueue } from "./name-queue.ts";

const WARNING_COUNT_MAX = 1_000;
/** The search for a possible deadlock covers this many holders and waiters, so that its cost per call is constant. */
const CHECKED_COUNT_MAX = 64;
const warnedNames = new Set<string>();

/** The latest `once` that ran under each outer lease. */
const nestedJobs = new WeakMap<HeldLease, NestedLease>();

/**
 * The lease that a reentrant call runs under, if any. A lost lease is returned too: acquiring a new one would give
 * stale work a fresh fencing token.
 */
export function outerLease(settings: Settings, name: string): HeldLease | undefined {
  return framesOf(settings, admittedName(name)).find(({ kind }) => kind !== "plain")?.lease;
}

/** Begins a nested call. Returns undefined for a scheduled job that has already run under this lease in its period. */
export function reenter(
  outer: HeldLease,
  { share, isScheduledJob }: AcquireSettings,
  minHoldMs: number | undefined,
): NestedLease | undefined {
  outer.assertValid();
  checkCovers(outer, share);
  if (isScheduledJob && nestedJobs.get(outer)?.isActive) return undefined;
  const nested = new NestedLease(outer, minHoldMs);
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

/** Warns, once for each name, if a call that is about to wait may be waiting for the callback that made it. */
export function warnOfSelfWait(
  queue: NameQueue,
  share: Share | undefined,
  isReentrant: boolean,
): void {
  const { name, held } = queue;
  if (warnedNames.has(name) || warnedNames.size >= WARNING_COUNT_MAX) return;
  if (!queue.wouldWait(share)) return;
  const lock = `lock ${JSON.stringify(name)}`;
  if (waitsForOwnContext(queue, share)) {
    warn(name, `${lock} was requested inside the callback that holds it`);
  } else if (isReentrant && held.holdings.find(hasPlainCallback, CHECKED_COUNT_MAX)) {
    // The holder's context may be untracked, so it is unknown whether this call is inside its callback.
    warn(name, `a reentrant call is waiting for ${lock}, which a non-reentrant callback holds`);
  }
}

function hasPlainCallback({ leaseRef }: Holding): boolean {
  return leaseRef?.lease?.hasPlainCallback === true;
}

function waitsForOwnContext(queue: NameQueue, share: Share | undefined): boolean {
  const leases = framesOf(queue.services.settings, queue.name)
    .filter(({ isRunning, lease }) => isRunning && lease.validForMs > 0)
    .map(({ lease }) => lease);
  let units = 0;
  for (const { holding } of new Set(leases)) units += unitsOf(holding.share);
  return (
    units > 0 && (!fitsBeside(share, units) || queue.hasWaiterBlockedBy(units, CHECKED_COUNT_MAX))
  );
}

function warn(name: string, message: string): void {
  warnedNames.add(name);
  process.emitWarning(message, {
    type: "HoldfastWarning",
    code: "HOLDFAST_WAITS_FOR_ITSELF",
    detail:
      "This is a deadlock if the callback awaits the call. Pass `reentrant: true` to both the outer and the inner call.",
  });
}
