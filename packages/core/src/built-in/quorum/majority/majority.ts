/*
 * This folder decides who holds a lock, with which token, and until when. Nothing outside it can cause a grant.
 * `docs/internals/quorum.md` states the assumptions, and why the guarantees follow from them.
 */
import type { Membership } from "../../../provider/membership.ts";
import type { MemberLimits } from "../members/member-limits.ts";
import type { QuorumSettings } from "../quorum-options.ts";
import type { ClockOffsets } from "./clock-offsets.ts";

/** The quorum state that rounds and queries share. */
export interface RoundHost {
  readonly settings: QuorumSettings;
  readonly offsets: ClockOffsets;
  readonly limits: MemberLimits;
  /** The number of votes required. */
  readonly majority: number;
}

/** Returns more than half of `memberCount`, so that any two majorities share a member. */
export function majorityOf(memberCount: number): number {
  return Math.floor(memberCount / 2) + 1;
}

/**
 * Returns the largest allowed difference between two members' clocks. When a member's restart guard
 * or token counter expires, its clock must be past every earlier token. Tokens can be ahead by the
 * clock difference plus twice the proposal slack.
 */
export function clockLimitMs({ restartGuardMs, fenceTtlMs, proposalSlackMs }: Membership): number {
  const forgetsAfterMs = restartGuardMs === 0 ? fenceTtlMs : Math.min(restartGuardMs, fenceTtlMs);
  return forgetsAfterMs - 2 * proposalSlackMs;
}
