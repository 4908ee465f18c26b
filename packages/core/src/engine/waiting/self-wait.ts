import type { Share } from "../../provider/provider.ts";
import { framesOf } from "../lease/context.ts";
import type { Holding } from "../lease/holding.ts";
import type { Settings } from "../options/settings.ts";
import { fitsBeside, unitsOf } from "../options/share-options.ts";
import type { NameQueue } from "./name-queue.ts";
import type { Waiter } from "./waiter.ts";

const WARNING_COUNT_MAX = 1_000;
/** The search for a possible deadlock covers this many holders and waiters, so that its cost per call is constant. */
const CHECKED_COUNT_MAX = 64;
const warnedNames = new Set<string>();

const LONG_WAIT_MS_MIN = 10_000;
/** Doubles after each warning, so that slow holders cause few warnings, while a deadlock still reaches any threshold. */
const longWaitsMs = new WeakMap<Settings, number>();

/** Warns, once for each name, if a call that is about to wait may be waiting for the callback that made it. */
export function warnOfSelfWait(
  queue: NameQueue,
  share: Share | undefined,
  isReentrant: boolean,
): void {
  const { name, held } = queue;
  if (!mayWarn(name) || !queue.wouldWait(share)) return;
  const lock = `lock ${JSON.stringify(name)}`;
  if (waitsForOwnContext(queue, share)) {
    warn(name, `${lock} was requested inside the callback that holds it`);
  } else if (isReentrant && held.holdings.find(hasPlainCallback, CHECKED_COUNT_MAX)) {
    // The holder's context may be untracked, so it is unknown whether this call is inside its callback.
    warn(name, `a reentrant call is waiting for ${lock}, which a non-reentrant callback holds`);
  }
}

/** Records when a call joins local holders, and whether one runs a callback, for hand-offs and {@link warnOfLongWait}. */
export function recordHolders({ held }: NameQueue, waiter: Waiter): void {
  waiter.joinedHolderAtMs = held.settings.elapsed.nowMs();
  waiter.joinedCallback = held.holdings.find(hasCallback, CHECKED_COUNT_MAX) !== undefined;
}

/**
 * Warns if a call that started while `holding` was held has waited long for it. This finds deadlocks without the async
 * context, which is too costly to track by default and does not cover leases from `acquire`. It runs when a renewal is
 * due, so it needs no timer; a lock that is not renewed expires, which ends the deadlock.
 */
export function warnOfLongWait(queue: NameQueue, holding: Holding): void {
  const { name, services } = queue;
  const { settings } = services;
  if (queue.waiterCount === 0 || holding.leaseRef === undefined || !mayWarn(name)) return;
  const longWaitMs = longWaitsMs.get(settings) ?? LONG_WAIT_MS_MIN;
  const latestMs = settings.elapsed.nowMs() - longWaitMs;
  const mayBeNested = (waiter: Waiter): boolean =>
    !waiter.settings.isCandidate &&
    startedUnder(holding, waiter, latestMs) &&
    !fitsBeside(waiter.settings.share, unitsOf(holding.share));
  // Each of many shared holdings repeats this search.
  const countMax = holding.share === undefined ? queue.waiterCount : CHECKED_COUNT_MAX;
  if (!queue.hasWaiter(mayBeNested, countMax)) return;
  longWaitsMs.set(settings, 2 * longWaitMs);
  const message =
    `a call has waited over ${longWaitMs / 1_000} s for lock ${JSON.stringify(name)}, ` +
    "which this process holds; it may be waiting for its own caller";
  warn(name, message);
}

/** A call that started before the grant, or before the holder's callback, cannot be nested in it. */
function startedUnder(holding: Holding, waiter: Waiter, latestMs: number): boolean {
  const { joinedHolderAtMs: atMs, joinedCallback } = waiter;
  if (atMs === undefined || atMs < holding.acceptedAtMs || atMs > latestMs) return false;
  return joinedCallback || !hasCallback(holding);
}

function hasCallback({ leaseRef }: Holding): boolean {
  return leaseRef?.lease?.hasCallback === true;
}

function mayWarn(name: string): boolean {
  return !warnedNames.has(name) && warnedNames.size < WARNING_COUNT_MAX;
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
  const isBlocked = ({ settings }: Waiter): boolean => !fitsBeside(settings.share, units);
  return units > 0 && (!fitsBeside(share, units) || queue.hasWaiter(isBlocked, CHECKED_COUNT_MAX));
}

function warn(name: string, message: string): void {
  warnedNames.add(name);
  process.emitWarning(message, {
    type: "HoldfastWarning",
    code: "HOLDFAST_WAITS_FOR_ITSELF",
    detail:
      "This is a deadlock if the holder awaits the call. Pass `reentrant: true` to both calls, and use `within` for a lease from `acquire`.",
  });
}
