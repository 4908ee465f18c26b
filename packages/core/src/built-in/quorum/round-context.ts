import type { ClockOffsets } from "./clock-offsets.ts";
import type { MemberLimits } from "./member-limits.ts";
import type { QuorumHolding, Seat } from "./quorum-holding.ts";
import type { QuorumSettings } from "./quorum-options.ts";

/** The quorum state that rounds and queries share. */
export interface RoundHost {
  readonly settings: QuorumSettings;
  readonly offsets: ClockOffsets;
  readonly limits: MemberLimits;
  /** Number of votes required: more than half of the members. */
  readonly majority: number;
}

/** The parameters of one acquire round. */
export interface RoundOptions {
  readonly holding: QuorumHolding;
  /** The fencing token to propose. */
  readonly proposal?: bigint | undefined;
  /** Indexes of the candidates for lead, best first. Undefined sends to all members at once. */
  readonly order?: readonly number[] | undefined;
  /** Whether to retry members that report the lock as held. Default: true if `order` is set. */
  readonly isLed?: boolean;
  /** Whether the holder is known to lack a member. The round then waits longer before it sends to all members. */
  readonly hasVacancy?: boolean;
  /** Whether to resolve a split vote. A queued waiter does not need to, because it retries. */
  readonly breaksTies: boolean;
  /** Called after each request for a member's vote. */
  readonly onAsked?: ((seat: Seat) => void) | undefined;
}
