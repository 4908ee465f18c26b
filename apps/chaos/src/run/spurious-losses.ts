import { type CheckOptions, conditionsOf, type HistoryEvent, holdsOf } from "@holdfast/history";
import { networkFaults } from "../faults/network.ts";
import { workerFaults } from "../faults/workers.ts";
import { NOT_RENEWED } from "../worker/worker-message.ts";
import type { Problem } from "./problem.ts";

/** Losses that the client inferred from its clock rather than from a backend response. */
const EXPIRY_REASONS: ReadonlySet<string | undefined> = new Set([
  "expired",
  "detected by a validity check",
]);
/** With a shorter TTL, a busy machine can delay renewals until the lease expires. */
const EXPIRY_TTL_MS_MIN = 2_000;
/**
 * Faults that delay, drop or repeat requests, but cannot remove a lock before its TTL has passed. A simulated suspend
 * is not among them, because it ends a lease before the deadline that the history has.
 */
const LOCK_KEEPING_FAULT_IDS: ReadonlySet<string | undefined> = new Set([
  ...[...networkFaults, ...workerFaults]
    .map(({ id }) => id)
    .filter((id) => id !== "worker-suspended"),
  "server-paused",
  "follower-paused",
  "clients-killed",
]);

/** Finds the reported losses that no fault explains. */
export function spuriousLosses(
  history: readonly HistoryEvent[],
  options: CheckOptions,
): readonly Problem[] {
  return [...lossesWhileHeld(history, options), ...lossesAtRelease(history, options)];
}

/** Finds renewed leases that were lost although no fault was active between the request and the loss. */
function lossesWhileHeld(
  history: readonly HistoryEvent[],
  { settleMs }: CheckOptions,
): readonly Problem[] {
  const { faults } = conditionsOf(history, settleMs);
  return holdsOf(history).flatMap((hold) => {
    const { name, requested, granted, events } = hold;
    const lost = events.find(({ operation }) => operation === "lost");
    if (requested === undefined || granted === undefined || lost === undefined) return [];
    if (requested.detail?.endsWith(NOT_RENEWED) === true) return [];
    if (EXPIRY_REASONS.has(lost.detail) && !((requested.ttlMs ?? 0) >= EXPIRY_TTL_MS_MIN))
      return [];
    // Only a fault that overlaps the interval from the request to the loss can explain the loss.
    if (faults.some(({ startNs, endNs }) => startNs <= lost.atNs && requested.atNs <= endNs))
      return [];
    const message = `${hold.hold} was renewed and lost without a fault: ${lost.detail ?? ""}`;
    return [{ rule: "spurious-loss", name, message, events: [...events] }];
  });
}

/**
 * Finds releases that reported a missing lock before the lease's deadline, so that `using` rejects with `LEASE_LOST`.
 * The usual cause is a resent release, so a network fault is no explanation, unless it can end the holder's session.
 */
function lossesAtRelease(
  history: readonly HistoryEvent[],
  { settleMs, endsBy }: CheckOptions,
): readonly Problem[] {
  const relevant = endsBy === "session" ? history : history.filter((event) => !keepsLocks(event));
  const { faults } = conditionsOf(relevant, settleMs);
  return holdsOf(history).flatMap(({ hold, name, requested, events }) => {
    const failed = events.find(
      ({ operation, phase }) => operation === "release" && phase === "fail",
    );
    const deadlineNs = events.findLast((event) => event.validUntilNs !== undefined)?.validUntilNs;
    if (requested === undefined || failed === undefined || deadlineNs === undefined) return [];
    if (failed.atNs >= deadlineNs) return [];
    if (faults.some(({ startNs, endNs }) => startNs <= failed.atNs && requested.atNs <= endNs))
      return [];
    const message = `the release of ${hold} reported a loss before the deadline, and no fault could remove the lock`;
    return [{ rule: "spurious-loss", name, message, events: [...events] }];
  });
}

function keepsLocks({ operation, detail }: HistoryEvent): boolean {
  return operation === "pause" || (operation === "fault" && LOCK_KEEPING_FAULT_IDS.has(detail));
}
