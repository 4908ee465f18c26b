import type { Claim, Refusal } from "../../../provider/provider.ts";
import type { Ballot } from "./ballot.ts";

export type BallotView = Readonly<Pick<Ballot, "state" | "member" | "hasRefused">>;

/** An attempt that a member has refused. A rule can ask that member again or give up, and neither can cause a grant. */
export interface SplitVote {
  readonly claim: Claim;
  /** When the attempt and its member timeout began, on the monotonic clock. */
  readonly sentAtMs: number;
  readonly ballots: readonly BallotView[];
  /** Repeats the request to a member that refused it. */
  askAgain(member: number): void;
  /** Causes another call of `review`. */
  reviewAgain(): void;
}

export type OnSplit = (vote: SplitVote) => SplitRule;

/** Decides how long an attempt keeps its votes while competitors have the others. */
export interface SplitRule {
  /** Called after each change until a majority has granted the lock. Returns the reason to give up, if any. */
  review(): Refusal["why"] | undefined;
  stop(): void;
}
