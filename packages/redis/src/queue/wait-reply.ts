import { LockError } from "@holdfast/core";
import { textOf } from "../protocol/reply.ts";

/** The server's state of a queue entry. */
export interface QueuedReply {
  readonly kind: "waiting";
  /** The fence counter. Any later grant to this entry has a larger token. */
  readonly stamp: bigint;
  /** The lock's remaining TTL. Negative if the lock is free or never expires. */
  readonly remainingMs: number;
  /** The position in the queue, starting at 0. */
  readonly rank: number;
}

/** A decoded reply of JOIN_QUEUE or of one HEARTBEAT item. The reply's first byte determines the kind. */
export type WaitReply =
  | { readonly kind: "granted"; readonly token: bigint }
  | QueuedReply
  /** The requester neither holds the lock nor is queued. */
  | { readonly kind: "absent" }
  /** From JOIN_QUEUE, a tombstone (empty text). From HEARTBEAT, the item's error. */
  | { readonly kind: "refused"; readonly text: string };

const QUEUED = /^=(\d+) (-?\d+) (\d+)$/;

export function waitReply(reply: unknown): WaitReply {
  const text = textOf(reply);
  const rest = text.slice(1);
  if (text[0] === "+") return { kind: "granted", token: BigInt(rest) };
  if (text[0] === "!") return { kind: "refused", text: rest };
  if (text === "-") return { kind: "absent" };
  const [, stamp, remainingMs, rank] = QUEUED.exec(text) ?? [];
  if (stamp === undefined) {
    throw new LockError(
      "BACKEND_REJECTED",
      "redis: the wait queue script returned an unexpected reply",
      {
        outcome: "unknown",
      },
    );
  }
  return {
    kind: "waiting",
    stamp: BigInt(stamp),
    remainingMs: Number(remainingMs),
    rank: Number(rank),
  };
}

/** A grant message: "holderId token claimMs", followed by " ~" if the lock is already in shared mode. */
export interface GrantMessage {
  readonly holderId: string;
  readonly token: bigint;
  /** The TTL with which the server granted the lock. It can be shorter than the entry requested. */
  readonly claimMs: number;
  readonly isShared: boolean;
}

const MESSAGE = /^([\w-]+) (\d+) (\d+)( ~)?$/;

/** Parses a grant message. Returns undefined for any other message. */
export function grantMessage(text: string): GrantMessage | undefined {
  const [, holderId, token, claimMs, shared] = MESSAGE.exec(text) ?? [];
  if (holderId === undefined || token === undefined) return undefined;
  return {
    holderId,
    token: BigInt(token),
    claimMs: Number(claimMs),
    isShared: shared !== undefined,
  };
}
