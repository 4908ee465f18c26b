import type { AcquireRequest } from "../../../provider/provider.ts";
import type { Seat } from "../members/quorum-holding.ts";
import { NEW_TURN_DELAYS_MS, RETRY_DELAYS_MS } from "./retries.ts";

/** How long to wait for the lead (the member that is tried first) before sending the request to the other members. */
const LEAD_MS_MAX = 50;
/** The same limit if a member is vacant, because a request to it blocks a repair. The waiter must still renew its turn in time. */
const VACANT_LEAD_MS_MAX = 500;

/** The members to try one at a time, before the request goes to all. */
interface Leads {
  /** Their indexes, best first. */
  readonly order: readonly number[];
  readonly waitMsMax: number;
}

/** How one acquire round deals with competitors. Mutual exclusion depends on no plan, because every grant needs a majority. */
export interface RoundPlan {
  /** Default: send to all members at once. */
  readonly leads?: Leads;
  /** When to retry a member that reports the lock as held. Default: never. */
  readonly retryDelaysMs?: readonly number[];
  /** What to do if other holders prevent a majority. */
  readonly onSplit: "refuse" | "break-tie";
  /**
   * What to do if only a silent or abstaining member could complete a majority. `retry` needs `retryDelaysMs`.
   * `break-tie` needs the same `onSplit`, and waits unless that member is failing.
   */
  readonly onStall: "wait" | "refuse" | "retry" | "break-tie";
  /** Called after each request for a member's vote. */
  readonly onAsked?: ((seat: Seat) => void) | undefined;
}

/** Plain Redlock: ask every member once. A waiter uses it if the lead may have missed a release. */
export const ASK_ALL: RoundPlan = { onSplit: "refuse", onStall: "wait" };

/** A waiter has just received its turn, so the previous holder is probably releasing the lock. */
export const NEW_TURN: RoundPlan = {
  retryDelaysMs: NEW_TURN_DELAYS_MS,
  onSplit: "refuse",
  onStall: "retry",
};

/** An attempt outside the queue, which may have no later chance. `order` is set if the lead goes first. */
export function singlePlan({ isWaiting }: AcquireRequest, order?: readonly number[]): RoundPlan {
  // A caller that is about to queue must not keep its votes, because no caller could acquire the lock meanwhile.
  const onStall = isWaiting === true ? "refuse" : "break-tie";
  if (order === undefined) return { onSplit: "break-tie", onStall };
  const leads = { order, waitMsMax: LEAD_MS_MAX };
  return { leads, retryDelaysMs: RETRY_DELAYS_MS, onSplit: "break-tie", onStall };
}

/** A waiter's poll. It breaks no tie, because another poll follows. `order` is set if the name is contended. */
export function pollPlan(
  order: readonly number[] | undefined,
  vacant: readonly number[] = [],
  onAsked?: RoundPlan["onAsked"],
): RoundPlan {
  if (order === undefined) return { ...ASK_ALL, onAsked };
  const leads = { order, waitMsMax: vacant.length > 0 ? VACANT_LEAD_MS_MAX : LEAD_MS_MAX };
  return { leads, retryDelaysMs: RETRY_DELAYS_MS, onSplit: "refuse", onStall: "retry", onAsked };
}
