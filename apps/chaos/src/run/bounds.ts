import type { ChaosDeployment } from "@holdfast/backends/chaos/fault";
import type { CheckOptions } from "@holdfast/history";

/** The TTLs and time limits of a run on one backend. */
export interface Bounds {
  /** The TTLs that workers request. The backend must grant them without rounding. */
  readonly ttlsMs: readonly number[];
  /** The time within which a new client must acquire a lock after all faults have healed. */
  readonly progressMs: number;
  /**
   * How long data may remain on the servers after all workers have exited. Leases of killed workers expire in this
   * time.
   */
  readonly leftoverMs: number;
  readonly check: CheckOptions &
    Required<Pick<CheckOptions, "settleMs" | "deliveryMs" | "crashHandOffMs">>;
}

/**
 * The documented time limits, with slack because a few cores run a dozen processes. Safety properties
 * (mutual exclusion, token order, ownership, linearizability) have no slack.
 */
export function boundsOf(profile: ChaosDeployment["profile"]): Bounds {
  const { ttlsMs = [500, 1_000, 2_000], progressMs = 15_000, leftoverMs = 20_000 } = profile;
  const ttlMsMax = Math.max(...ttlsMs);
  const check = {
    noticeMs: 1_000,
    // A waiter acquires a free lock at once, or within a second if a notification is lost.
    wakeUpMs: 3_000,
    handOffMs: 3_000,
    crashHandOffMs: 3_000,
    turnMs: 2.5 * ttlMsMax,
    availableMs: 2_000,
    // Delayed requests arrive when a fault ends. The locks and queue entries that they create expire by then.
    settleMs: 2 * ttlMsMax,
    deliveryMs: 1_000,
    ...profile.check,
  };
  return { ttlsMs, progressMs, leftoverMs, check };
}
