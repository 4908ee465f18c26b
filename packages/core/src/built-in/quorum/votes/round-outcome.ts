import type { Outcome } from "../../../api/lock-error.ts";
import type { Claim, Grant, Refusal } from "../../../provider/provider.ts";
import { type Ballot, expiryMsOf, inStates } from "./ballot.ts";

/** Builds the quorum's grant from the members that confirmed it. Validity starts at `sentAtMs`. */
export function grantOf(
  { name, holderId }: Claim,
  confirmed: readonly Ballot[],
  { sentAtMs, fencingToken }: Pick<Grant, "sentAtMs" | "fencingToken">,
): Grant {
  let ttlMs = 0;
  let endsAtMs = Number.POSITIVE_INFINITY;
  for (const ballot of confirmed) {
    ttlMs = Math.max(ttlMs, ballot.ttlMs);
    endsAtMs = Math.min(endsAtMs, ballot.endsAtMs);
  }
  const validMs = Math.min(endsAtMs - sentAtMs, ttlMs);
  if (fencingToken === undefined) {
    return { granted: true, name, holderId, ttlMs, fencingToken, sentAtMs, validMs };
  }
  // Another process needs the token to adopt the lease.
  const state = String(fencingToken);
  return { granted: true, name, holderId, ttlMs, fencingToken, sentAtMs, validMs, state };
}

/** True if other holders, rather than failed members, prevent a majority. */
export function isBlocked(ballots: readonly Ballot[], majority: number): boolean {
  const available = inStates(ballots, "held", "granted", "confirmed", "pending");
  return available.length >= majority && available.some(({ state }) => state === "held");
}

/** True if pending votes still decide why the round is lost. Until a majority has voted, a refusal may show only another attempt. */
export function mayBeOutage(ballots: readonly Ballot[], majority: number): boolean {
  // A member that is being retried has voted already.
  const retried = inStates(ballots, "pending").filter(({ heldCount }) => heldCount > 0);
  const voteCount = inStates(ballots, "held", "granted").length + retried.length;
  return voteCount < majority && isBlocked(ballots, majority);
}

/**
 * True if the vote of a silent or abstaining member is missing, and other holders prevent a majority without it. A member
 * that has failed but is not yet silent does not count, because the caller could queue on it.
 */
export function isStalled(ballots: readonly Ballot[], majority: number): boolean {
  const missing = inStates(ballots, "pending", "unknown");
  if (missing.some(({ seat }) => !seat.member.isSilent)) return false;
  const voted = inStates(ballots, "held", "granted", "confirmed");
  if (voted.length === ballots.length) return false;
  return voted.length >= majority && inStates(voted, "granted", "confirmed").length < majority;
}

/** Builds the refusal of a failed round, with every member's vote. */
export function refusalOf(
  ballots: readonly Ballot[],
  majority: number,
  why: Refusal["why"] = isBlocked(ballots, majority) ? "held" : "no-quorum",
): Refusal {
  const isHeld = why === "held";
  const votes = ballots.map((ballot) => ballot.vote());
  const refusal = { granted: false, why, votes, outcome: outcomeOf(ballots, isHeld) } as const;
  const missingCount = majority - inStates(ballots, "granted", "confirmed").length;
  const retryAfterMs = isHeld ? expiryMsOf(inStates(ballots, "held"), missingCount) : undefined;
  return retryAfterMs === undefined ? refusal : { ...refusal, retryAfterMs };
}

/**
 * Returns `unknown` if an unanswered request may leave a lock on a member. Pending requests of a
 * refused attempt do not count, because their grants are released when the responses arrive.
 */
export function outcomeOf(ballots: readonly Ballot[], isRefused: boolean): Outcome {
  const open = ballots.filter(({ seat }) => seat.open > 0);
  return open.every(({ state }) => isRefused && state === "pending") ? "not-applied" : "unknown";
}
