import type { LockError, Outcome } from "@holdfast/core";
import type { Claim, Grant } from "@holdfast/core/provider";
import { abortedError } from "@holdfast/core/provider";
import type { HeldLock, LockHost } from "./held-lock.ts";

/** The number of token bits for the WAL position: enough for 256 TiB of WAL. */
const TIMELINE_SHIFT = 48n;

/**
 * Builds a fencing token from a WAL position, or returns undefined if fencing is disabled. The timeline
 * takes the high bits, because a promoted standby may continue from a position that the old primary had
 * already passed.
 */
export function tokenOf(position: string, timeline: bigint): bigint | undefined {
  return position === "" ? undefined : BigInt(position) + (timeline << TIMELINE_SHIFT);
}

/** Converts a held lock to the `Grant` that core expects. */
export function grantOf(lock: HeldLock, host: LockHost, sentAtMs: number): Grant {
  const { name, holderId, fencingToken } = lock;
  const { validMs } = host;
  return { granted: true, name, holderId, ttlMs: validMs, fencingToken, sentAtMs, validMs };
}

/** The error for a request that its caller abandoned. */
export function aborted(
  { name, signal }: Pick<Claim, "name"> & { readonly signal?: AbortSignal | undefined },
  outcome: Outcome,
): LockError {
  return abortedError("postgres", { lockName: name, signal, outcome });
}
