import type { Refusal } from "../../../provider/provider.ts";
import { majorityOf } from "../majority/majority.ts";
import type { SplitRule, SplitVote } from "../majority/split-rule.ts";
import type { QuorumMember } from "../members/quorum-member.ts";

/**
 * The rule for a caller that is about to queue. It gives up a split vote, because it could otherwise overtake the waiter
 * with the turn. `next` decides while a member has neither voted nor abstained and is not known to be failing: if that
 * member is the lead, all competitors would queue there while the lock is free.
 */
export class NewWaiter implements SplitRule {
  readonly #members: readonly QuorumMember[];
  readonly #vote: SplitVote;
  readonly #next: SplitRule;

  constructor(members: readonly QuorumMember[], vote: SplitVote, next: SplitRule) {
    this.#members = members;
    this.#vote = vote;
    this.#next = next;
  }

  review(): Refusal["why"] | undefined {
    const { ballots, claim } = this.#vote;
    const voted = ballots.filter(({ state, hasRefused }) => state === "granted" || hasRefused);
    const canQueue = ballots
      .filter((ballot) => !voted.includes(ballot) && ballot.state !== "abstaining")
      .every(({ member }) => this.#members[member]?.isFailing(claim));
    return canQueue && voted.length >= majorityOf(ballots.length) ? "held" : this.#next.review();
  }

  stop(): void {
    this.#next.stop();
  }
}
