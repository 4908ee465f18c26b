import { LockError } from "../../api/lock-error.ts";
import { OpenRenewals } from "../../provider/open-renewals.ts";
import type {
  AcquireRequest,
  Claim,
  Grant,
  LockProvider,
  Refusal,
  ReleaseOutcome,
  RenewOutcome,
  RenewRequest,
  Reply,
} from "../../provider/provider.ts";
import { renewOne } from "../../provider/renew-together.ts";
import { ChurnMap } from "../../support/churn-map.ts";
import type { Timer } from "../../time/clock.ts";
import type { QuorumMember } from "./quorum-member.ts";

/**
 * The state of one holder's lock on one member. If `isGranted` is false and `open` is 0, the member
 * has nothing to release.
 */
export interface Seat {
  readonly member: QuorumMember;
  /** Number of acquire requests with an unknown outcome. They may still reach the member. */
  open: number;
  /** Settles with the response to the latest acquire request. */
  answer: Promise<unknown> | undefined;
  /** Number of acquire requests sent. */
  requestCount: number;
  /** True if the member granted the lock to this holder. */
  isGranted: boolean;
  /** The opaque state from the member's grant, passed back in renewals and the release. */
  state: string | undefined;
  /** True while a repair or a check for another holder uses the member. */
  isRepairing: boolean;
  /** The latest check for another holder. */
  check?: Promise<void>;
  /** True if the member reported the loss of this lock. */
  isLost: boolean;
  /** Absent until the first renewal. */
  renewals?: OpenRenewals;
  /** True if the member granted the lock earlier, and has refused a repair or changed its token since. */
  wasGranted?: boolean;
  /** The token in the member's latest grant or renewal. Undefined for a read lock, because other readers raise it. */
  token: bigint | undefined;
  /** The member's token, if it exceeds the lease's although the lock has had no other holder. */
  acceptedToken?: bigint | undefined;
  /** The next repair after a split vote. */
  repairTimer?: Timer;
}

/**
 * True if a member's token may show that another holder has used the member since this lease began. That holder's
 * token is at least `token + 1`, so a lock granted afterwards has at least `token + 2`. Counting such a vote would
 * revive an expired lease.
 */
export function isSuperseded(
  { token }: QuorumHolding,
  { acceptedToken }: Seat,
  memberToken: bigint | undefined,
): boolean {
  if (token === undefined || memberToken === undefined) return false;
  return memberToken > token + 1n && memberToken !== acceptedToken;
}

/**
 * True if a lock on this member does not show that the lease had no successor. The member may have granted it after
 * another holder: its token is superseded, or the response with that token has not arrived.
 */
export function isUnproven(holding: QuorumHolding, seat: Seat): boolean {
  return seat.isGranted ? isSuperseded(holding, seat, seat.token) : seat.requestCount > 0;
}

/** Records that the member has the lock, with this token. */
export function recordGrant(seat: Seat, token: bigint | undefined): void {
  if (seat.isGranted && token !== seat.token) seat.wasGranted = true;
  seat.isGranted = true;
  seat.isLost = false;
  seat.token = token;
}

export function renewalsOf(seat: Seat): OpenRenewals {
  seat.renewals ??= new OpenRenewals();
  return seat.renewals;
}

/** True for a delayed request that would undo an extension or a final renewal on this member. */
export function hasOutdatedTtl({ renewals }: Seat, { ttlMs }: Claim): boolean {
  return renewals !== undefined && ttlMs !== renewals.latestTtlMs;
}

/** Copies the fields that identify a holder in every request to a member. */
export function claimOf({ name, holderId, ttlMs, share }: Claim): Claim {
  return share ? { name, holderId, ttlMs, share } : { name, holderId, ttlMs };
}

/**
 * Builds the request for the members. It has no signal, because a release cleans up after an abort.
 * The common case avoids object spread, which would dominate the cost per member.
 */
export function forMembers(asked: AcquireRequest, proposal?: bigint): AcquireRequest {
  const { name, holderId, ttlMs, mode, renewable, description, share, allowance } = asked;
  if (description !== undefined && proposal !== undefined && !share && !allowance) {
    return { name, holderId, ttlMs, mode, renewable, description, proposal };
  }
  const { signal: _, ...request } = asked;
  return proposal === undefined ? request : { ...request, proposal };
}

/** The state of one holder's lock across all members. */
export interface QuorumHolding {
  readonly name: string;
  readonly holderId: string;
  readonly seats: readonly Seat[];
  /** The TTL before any extension. */
  readonly firstTtlMs?: number;
  /** The lease's fencing token. Undefined before the grant, or if fencing is disabled. */
  token: bigint | undefined;
  /** When the lock has certainly expired on every member, in `Elapsed` milliseconds. */
  endsAtMs: number;
  /** True once an attempt has won. A failed duplicate of that attempt must release nothing. */
  isWon: boolean;
  /** True once the holder has released the lock. No acquire request may be sent after that. */
  isReleased: boolean;
  /** The state of the latest renewal. Once there is one, renewals repair the members. */
  renewal?: "sent" | RenewOutcome["status"];
  /** True if a member that lost the lock may have voted for another holder since. */
  hasOtherHolder?: boolean;
  /** The release in progress, shared by concurrent callers. */
  release: Promise<ReleaseOutcome> | undefined;
}

/** A quorum's holdings by holder ID. Holdings that are never released are evicted after expiry. */
export class QuorumHoldings {
  readonly #holdings = new ChurnMap<string, QuorumHolding>();
  #youngest: QuorumHolding | undefined;

  get(holderId: string): QuorumHolding | undefined {
    return this.#holdings.get(holderId);
  }

  /** Stores a holding as the newest entry and evicts the oldest entries that have expired. */
  keep(holding: QuorumHolding, nowMs: number): void {
    if (holding === this.#youngest) return;
    this.#youngest = holding;
    this.#holdings.delete(holding.holderId);
    this.#holdings.set(holding.holderId, holding);
    for (const { holderId, endsAtMs } of this.#holdings.values()) {
      if (endsAtMs > nowMs) return;
      this.#holdings.delete(holderId);
    }
  }

  delete(holderId: string): void {
    if (this.#youngest?.holderId === holderId) this.#youngest = undefined;
    this.#holdings.delete(holderId);
  }
}

/** Creates one seat per member. Pass `open = 1` if another process may have sent acquire requests with this holder ID. */
export function newSeats(members: readonly QuorumMember[], open: 0 | 1): readonly Seat[] {
  return members.map((member) => ({
    member,
    open,
    answer: undefined,
    requestCount: 0,
    isGranted: false,
    token: undefined,
    state: undefined,
    isRepairing: false,
    isLost: false,
  }));
}

/** Sends an acquire request to one member and records its outcome in the seat. */
export function requestVote(
  seat: Seat,
  provider: LockProvider,
  request: AcquireRequest,
): Promise<Grant | Refusal> {
  seat.open += 1;
  seat.requestCount += 1;
  const number = seat.requestCount;
  const answered = (answer: Grant | Refusal): Grant | Refusal => {
    if (typeof answer?.granted !== "boolean") return faulted(noUsableAnswer());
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
  void renewOne(member.voter, state === undefined ? request : { ...request, state }).then(
    (outcome) => {
      renewalsOf(seat).end(request.ttlMs, outcome);
      settle(outcome);
    },
  );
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
