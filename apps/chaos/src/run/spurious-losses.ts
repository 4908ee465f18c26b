import { type CheckOptions, conditionsOf, type HistoryEvent, holdsOf } from "@holdfast/history";
import { NOT_RENEWED } from "../worker/worker-message.ts";
import type { Problem } from "./problem.ts";

/** Losses that the client inferred from its clock rather than from a backend response. */
const EXPIRY_REASONS: ReadonlySet<string | undefined> = new Set([
  "expired",
  "detected by a validity check",
]);
/** With a shorter TTL, a busy machine can delay renewals until the lease expires. */
const EXPIRY_TTL_MS_MIN = 2_000;

/** Finds renewed leases that were lost although no fault was active between the request and the loss. */
export function spuriousLosses(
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
