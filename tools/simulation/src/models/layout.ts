import type { State } from "./explore.ts";
import type { Scope } from "./scope.ts";

/** Members are interchangeable, so states that differ only in their order are equivalent. */
const MEMBER_COUNT = 3;
export const MEMBERS: readonly number[] = [0, 1, 2];

/** The phases of an attempt, starting with "not started". */
export const UNSTARTED = 0;
/** Round one: the acquire was sent to all members. */
export const ACQUIRING = 1;
/** Round two: the members that granted are raised to the highest token. */
export const RAISING = 2;
/** The client has a valid lease. */
export const HOLDING = 3;
/** The client sends nothing more for this attempt. */
export const ENDED = 4;
/** Ended without a lease and without a release. Only a broken variant has this phase. */
export const FAILED = 5;
/** The client crashed. */
export const CRASHED = 6;

/** The states of a message. A lost message needs no state, because it stays `SENT` and is never delivered. */
export const NONE = 0;
export const SENT = 1;
/** The member applied the request, and its response is in flight. */
export const REPLY_IN_FLIGHT = 2;
/** An acquire was applied, and a duplicate is in flight after a reconnect. The duplicate's response is ignored. */
export const COPY = 3;
/** The client has counted the renewal as a vote. */
export const OK = 4;
/** The client has learned that the renewal found no lock. */
export const LOST = 5;

/** The client's view of one member (`Seat` and `Ballot`), starting with "no known grant". */
export const NOTHING = 0;
/** Granted, but not yet confirmed if the acquire is still running. */
export const GRANTED = 1;
/** Granted with the lease's token. */
export const CONFIRMED = 2;
/** Granted, but not counted as a vote. */
export const UNCOUNTED = 3;

/** Bit flags for the requests to one member whose outcomes are unknown. */
export const ASK_OPEN = 1;
export const REPAIR_OPEN = 2;
/** A request that will never get a response. */
export const EVER_OPEN = 4;

/** The states of a release. */
export const PLAIN = 1;
export const IN_DOUBT = 2;
/** Processed by the member, which keeps a tombstone. */
export const TOMBSTONED = 3;
/** Processed by the member, which has no tombstone or has lost it. */
export const RELEASED = 4;

/** Violations that are detected during a transition instead of in a state. */
export const TOKEN_NOT_LARGER = 1;
export const REVIVED = 2;

/** The indexes of the global fields. */
export const VIOLATION = 0;
/** The highest token of any lease so far. */
export const TOKEN_HELD = 1;
export const RESTART_COUNT = 2;
export const CRASH_COUNT = 3;
export const COPY_COUNT = 4;
export const DELETION_COUNT = 5;
const ATTEMPTS_AT = 6;

export const ATTEMPT_FIELDS = 7;
const MEMBER_FIELDS = 6;
const PAIR_FIELDS = 6;

/** Reads a field. The layout guarantees that it exists. */
export function at(state: State, field: number): number {
  return state[field] as number;
}

/** Computes the index of each field. `a` is an attempt, `m` a member and `g` a renewal, counted from 1. */
export class Layout {
  readonly attemptCount: number;
  readonly renewalCount: number;
  /** The number of fields per member, including its fields for each attempt. */
  readonly columnFields: number;
  readonly columnsAt: number;
  readonly fieldCount: number;
  readonly attempts: readonly number[];
  /** The number of fields per pair of member and attempt, starting at `ask`. */
  readonly pairFields: number;

  constructor({ attempts, renewals }: Scope) {
    this.attemptCount = attempts;
    this.renewalCount = renewals;
    this.attempts = Array.from({ length: attempts }, (_, index) => index);
    this.pairFields = PAIR_FIELDS + (renewals > 0 ? 1 + renewals : 0);
    this.columnFields = MEMBER_FIELDS + attempts * (1 + this.pairFields);
    this.columnsAt = ATTEMPTS_AT + attempts * ATTEMPT_FIELDS;
    this.fieldCount = this.columnsAt + MEMBER_COUNT * this.columnFields;
  }

  phase(a: number): number {
    return ATTEMPTS_AT + a * ATTEMPT_FIELDS;
  }

  /** The token of round two and of the lease. */
  token(a: number): number {
    return this.phase(a) + 1;
  }

  proposal(a: number): number {
    return this.phase(a) + 2;
  }

  /** The number of renewals sent. */
  sent(a: number): number {
    return this.phase(a) + 3;
  }

  /** The renewal that set the lease's deadline, or 0 for the acquire. */
  valid(a: number): number {
    return this.phase(a) + 4;
  }

  /** The number of deadlines, of the acquire and its renewals, that have passed. */
  passed(a: number): number {
    return this.phase(a) + 5;
  }

  /** The number of renewals sent when a later lease was granted, plus one; 0 if there is no later lease. */
  outdated(a: number): number {
    return this.phase(a) + 6;
  }

  column(m: number): number {
    return this.columnsAt + m * this.columnFields;
  }

  /** The holder's attempt index plus one, or 0 if the lock is free. */
  holder(m: number): number {
    return this.column(m);
  }

  lockToken(m: number): number {
    return this.column(m) + 1;
  }

  /** The number of renewals that the holder had sent when the TTL was last set. The lock outlives their deadlines. */
  lockSent(m: number): number {
    return this.column(m) + 2;
  }

  fence(m: number): number {
    return this.column(m) + 3;
  }

  /** 1 while the member abstains. */
  guard(m: number): number {
    return this.column(m) + 4;
  }

  /** The highest token from before a restart. The member has forgotten it, but its clock is past it. */
  floor(m: number): number {
    return this.column(m) + 5;
  }

  /** The number of the attempt's deadlines that must pass before the member votes again. */
  guarded(m: number, a: number): number {
    return this.column(m) + MEMBER_FIELDS + a;
  }

  /** The state of the acquire message. */
  ask(m: number, a: number): number {
    return this.column(m) + MEMBER_FIELDS + this.attemptCount + a * this.pairFields;
  }

  /** The token that the member granted, while the acquire is running. */
  voteToken(m: number, a: number): number {
    return this.ask(m, a) + 1;
  }

  /** The client's view of the member. */
  seat(m: number, a: number): number {
    return this.ask(m, a) + 2;
  }

  raise(m: number, a: number): number {
    return this.ask(m, a) + 3;
  }

  release(m: number, a: number): number {
    return this.ask(m, a) + 4;
  }

  /** The flags for requests with unknown outcomes. */
  open(m: number, a: number): number {
    return this.ask(m, a) + 5;
  }

  repair(m: number, a: number): number {
    return this.ask(m, a) + 6;
  }

  renewal(m: number, a: number, g: number): number {
    return this.ask(m, a) + 6 + g;
  }
}
