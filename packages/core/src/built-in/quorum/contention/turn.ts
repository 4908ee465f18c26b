import type { Claim, Grant } from "../../../provider/provider.ts";
import { renewOne } from "../../../provider/renew-together.ts";
import { claimOf } from "../members/member-requests.ts";
import type { MemberTurnQueue } from "../members/member-turn-queue.ts";
import type { QuorumSettings } from "../quorum-options.ts";

/** The longest TTL of a turn, which bounds how long a dead process can delay other waiters. */
export const TURN_MS_MAX = 3_000;
/** The interval at which a waiter that polls the lead also checks the other members. */
const RECHECK_MS = 3_000;

/**
 * A waiter's right to make the next attempt, granted by the lead member. A turn expires, so that a
 * crashed or long-running holder does not block the queue. An expired turn costs at most one split
 * vote.
 */
export class Turn {
  /** True if the turn was granted without waiting. */
  readonly isAtOnce: boolean;
  /** True if the next attempt must ask every member, because the lead may have missed a release. */
  needsAllVotes = false;
  /** The members that granted a refused attempt. The holder lacks them, and a poll there would block its repair. */
  vacant: readonly number[] = [];
  readonly #turnQueue: MemberTurnQueue;
  readonly #settings: Pick<QuorumSettings, "elapsed">;
  readonly #claim: Claim;
  readonly #grantedAtMs: number;
  #endsAtMs: number;
  #recheckAtAgeMs = RECHECK_MS;

  constructor(turnQueue: MemberTurnQueue, settings: Pick<QuorumSettings, "elapsed">, grant: Grant) {
    const { sentAtMs, validMs, isAtOnce = false } = grant;
    this.isAtOnce = isAtOnce;
    this.#turnQueue = turnQueue;
    this.#settings = settings;
    this.#claim = claimOf(grant);
    this.#grantedAtMs = settings.elapsed.nowMs();
    this.#endsAtMs = settings.elapsed.at(sentAtMs) + validMs;
  }

  get ageMs(): number {
    return this.#settings.elapsed.nowMs() - this.#grantedAtMs;
  }

  get isOver(): boolean {
    return this.#leftMs <= 0;
  }

  /** The longest delay between attempts. A third of the TTL remains for the attempt and the renewal. */
  get keepEveryMs(): number {
    return this.#claim.ttlMs / 3;
  }

  /** Renews the turn in the background once a third of its TTL has passed, and returns that renewal. */
  keep(): Promise<void> | undefined {
    return this.#leftMs <= this.#claim.ttlMs - this.keepEveryMs ? this.#renew() : undefined;
  }

  /** Runs `check` in the background, at most once per {@link RECHECK_MS}. A true result sets `needsAllVotes`. */
  recheck(check: () => Promise<boolean>): void {
    if (this.ageMs < this.#recheckAtAgeMs) return;
    this.#recheckAtAgeMs = this.ageMs + RECHECK_MS;
    void check().then((mayBeFree) => {
      this.needsAllVotes ||= mayBeFree;
    });
  }

  /** Passes the turn to the next waiter. */
  release(): void {
    if (this.isOver) return;
    this.#endsAtMs = 0;
    this.#turnQueue.release({ ...this.#claim, inDoubt: false });
  }

  get #leftMs(): number {
    return this.#endsAtMs - this.#settings.elapsed.nowMs();
  }

  async #renew(): Promise<void> {
    const outcome = await renewOne(this.#turnQueue.queue, this.#claim);
    if (this.isOver) return;
    if (outcome.status === "lost") this.#endsAtMs = 0;
    else if (outcome.status === "renewed") {
      this.#endsAtMs = this.#settings.elapsed.at(outcome.sentAtMs) + outcome.validMs;
    }
  }
}
