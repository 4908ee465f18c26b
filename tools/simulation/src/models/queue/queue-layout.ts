import type { State } from "../explore.ts";

/** The participants are two waiters, each with one holder ID, and an initial holder. */
export const WAITERS = [0, 1] as const;
export const FIRST_HOLDER = 2;

/** The fields of a waiter. */
export const Field = {
  phase: 0,
  /** The last confirmation of the queue entry: its send time plus one, and the fence counter that it returned. */
  basisAt: 1,
  basisStamp: 2,
  /** The lease's deadline. */
  validUntil: 3,
  request: 4,
  requestAt: 5,
  reply: 6,
  replyValue: 7,
  /** Set while a duplicate of the join is in flight. */
  copy: 8,
  /** The tokens of the notifications in flight, or 0. The first can be delivered twice. */
  message: 9,
  laterMessage: 10,
  isDoubled: 11,
  release: 12,
  /** The position in the queue (from 1; 0 if not queued), and the time at which the entry expires. */
  place: 13,
  liveUntil: 14,
  tombstone: 15,
} as const;
const FIELDS_PER_WAITER = 16;

/** The offset of the server's and global fields. */
const SHARED = WAITERS.length * FIELDS_PER_WAITER;
export const NOW: number = SHARED;
/** The holder's index plus one, or 0 if the lock is free. */
export const LOCK: number = SHARED + 1;
export const LOCK_UNTIL: number = SHARED + 2;
export const FENCE: number = SHARED + 3;
export const LOCK_TOKEN: number = SHARED + 4;
/** The highest token of any lease so far. */
export const RELIED_ON: number = SHARED + 5;
/** The initial holder's deadline (0 after its release), and whether its release is in flight. */
export const FIRST_UNTIL: number = SHARED + 6;
export const FIRST_RELEASE: number = SHARED + 7;
/** The violation that the last transition caused, or 0. */
export const WRONG: number = SHARED + 8;
export const FIELD_COUNT: number = SHARED + 9;

export const Phase = { idle: 0, joining: 1, waiting: 2, holding: 3, over: 4 } as const;
export const Request = { none: 0, join: 1, beat: 2, renew: 3 } as const;
export const Reply = { none: 0, waiting: 1, granted: 2, absent: 3 } as const;
export const Release = { none: 0, plain: 1, inDoubt: 2 } as const;
export const Wrong = { none: 0, ghost: 1, token: 2 } as const;

/**
 * Durations in ticks. A claim is the time that a waiter has to confirm a lock that was handed to it. It is shorter than
 * the TTL, and as long as the lifetime of a queue entry.
 */
export const CLAIM = 2;
export const TTL = 3;
export const LIFE = 2;

type FieldNumber = (typeof Field)[keyof typeof Field];

export function get(state: State, waiter: number, field: FieldNumber): number {
  return state[of(waiter, field)] as number;
}

export function set(state: State, index: number, value: number): void {
  state[index] = value;
}

/** Returns the index of a waiter's field. */
export function of(waiter: number, field: FieldNumber): number {
  return waiter * FIELDS_PER_WAITER + field;
}

export function shared(state: State, field: number): number {
  return state[field] as number;
}
