import { LockError } from "../../../api/lock-error.ts";
import { closedError } from "../../../provider/common-errors.ts";
import type {
  AcquireRequest,
  Claim,
  Grant,
  LockProvider,
  Refusal,
  RenewOutcome,
  RenewRequest,
  Reply,
} from "../../../provider/provider.ts";
import { renewOne } from "../../../provider/renew-together.ts";
import { recordGrant, renewalsOf, type Seat } from "./quorum-holding.ts";

/** Copies the fields that identify a holder in every request to a member. */
export function claimOf({ name, holderId, ttlMs, share }: Claim): Claim {
  return share ? { name, holderId, ttlMs, share } : { name, holderId, ttlMs };
}

/**
 * Builds the request for the members. It has no signal, because a release cleans up after an abort,
 * and no `isWaiting`, because the caller does not queue for a member's vote.
 * The common case avoids object spread, which would dominate the cost per member.
 */
export function forMembers(asked: AcquireRequest, proposal?: bigint): AcquireRequest {
  const { name, holderId, ttlMs, mode, renewable, description, share, allowance } = asked;
  if (description !== undefined && proposal !== undefined && !share && !allowance) {
    return { name, holderId, ttlMs, mode, renewable, description, proposal };
  }
  const { signal: _, isWaiting: __, ...request } = asked;
  return proposal === undefined ? request : { ...request, proposal };
}

/** Sends an acquire request to one member and records its outcome in the seat and the member. */
export function requestVote(
  seat: Seat,
  provider: LockProvider,
  request: AcquireRequest,
): Promise<Grant | Refusal> {
  // A late response can trigger this request after `close()`, when nothing would release the vote.
  if (seat.member.isDisposed) {
    return Promise.reject(closedError(seat.member.label, { outcome: "not-applied" }));
  }
  seat.member.recordRequest(seat);
  seat.requestCount += 1;
  const number = seat.requestCount;
  const answered = (answer: Grant | Refusal): Grant | Refusal => {
    if (typeof answer?.granted !== "boolean") return faulted(noUsableAnswer());
    seat.member.recordVote();
    seat.open -= 1;
    if (answer.granted) {
      recordGrant(seat, request.share ? undefined : answer.fencingToken);
      seat.state = answer.state;
      return answer;
    }
    // A late refusal of an earlier request must not overwrite the grant of a later request.
    if (number !== seat.requestCount) return answer;
    if (seat.isGranted) seat.wasGranted = true;
    // A restarted member abstains without looking at the lock, which it may have kept.
    if (answer.why === "abstaining") return answer;
    seat.isGranted = false;
    seat.state = undefined;
    return answer;
  };
  const faulted = (error: unknown): never => {
    seat.member.recordVote(error);
    seat.openSinceMs = undefined;
    // The request stays open unless the error proves that it was not applied.
    if (LockError.is(error) && error.outcome === "not-applied") seat.open -= 1;
    throw error;
  };
  const answer = replyOf(() => provider.tryAcquire(request)).then(answered, faulted);
  seat.answer = answer;
  return answer;
}

/** Sends the renewal that raises one member's token, and records it in the seat. */
export function raiseToken(
  seat: Seat,
  request: RenewRequest,
  settle: (outcome: RenewOutcome) => void,
): void {
  const { member, state } = seat;
  renewalsOf(seat).begin(request.ttlMs);
  const reply: Promise<RenewOutcome> = member.isDisposed
    ? Promise.resolve({ status: "unknown", cause: closedError(member.label) })
    : renewOne(member.voter, state === undefined ? request : { ...request, state });
  void reply.then((outcome) => {
    renewalsOf(seat).end(request.ttlMs, outcome);
    settle(outcome);
  });
}

/** Converts a synchronous exception into a rejection. */
function replyOf<Value>(ask: () => Reply<Value>): Promise<Value> {
  try {
    return Promise.resolve(ask());
  } catch (error) {
    return Promise.reject(error);
  }
}

function noUsableAnswer(): LockError {
  return new LockError("BACKEND_UNAVAILABLE", "the member returned an invalid response", {
    outcome: "unknown",
  });
}
