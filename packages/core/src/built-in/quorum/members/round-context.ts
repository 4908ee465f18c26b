import type { QuorumSettings } from "../quorum-options.ts";
import type { ClockOffsets } from "./clock-offsets.ts";
import type { MemberLimits } from "./member-limits.ts";

/** The quorum state that rounds and queries share. */
export interface RoundHost {
  readonly settings: QuorumSettings;
  readonly offsets: ClockOffsets;
  readonly limits: MemberLimits;
  /** Number of votes required: more than half of the members. */
  readonly majority: number;
}
