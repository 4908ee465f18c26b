import type { Settings } from "../options/settings.ts";
import type { Holding } from "./holding.ts";

/** A renewal that is overdue by less than this fraction of the validity did not cause the expiry. */
const OVERDUE_FRACTION_MIN = 1 / 3;

/**
 * Returns the text to append to the error of a lock that expired because the renewal timer could not fire, or an empty
 * string. The block began before the timer was due, so the reported length is a lower bound.
 */
export function explainExpiry(holding: Holding, { elapsed, provider }: Settings): string {
  const { renewable, wakeAtMs, deadlineMs, validMs, failure } = holding;
  const overdueMs = elapsed.nowMs() - wakeAtMs;
  if (!renewable || wakeAtMs >= deadlineMs || overdueMs < validMs * OVERDUE_FRACTION_MIN) return "";
  const block = `; the event loop was blocked, or the process paused, for at least ${Math.floor(overdueMs)} ms`;
  if (provider.standby === undefined) {
    return `${block}; raise ttlMs, or set blockedMsMax in connectLocks to renew from a worker thread`;
  }
  return failure === undefined
    ? `${block}; the worker thread covers only blocks up to blockedMsMax`
    : `${block}, and the last renewal failed`;
}
