import type { Claim, LockState } from "../../../provider/provider.ts";
import type { Timer } from "../../../time/clock.ts";
import { startPatientTimer } from "../../../time/patient-timer.ts";
import type { RoundHost } from "../members/round-context.ts";
import { memberTimeoutMs } from "../quorum-options.ts";
import { type Ballot, inStates } from "../votes/ballot.ts";
import { rankMembers } from "./contention.ts";

/** The polling interval doubles from the minimum to the maximum. */
const POLL_MS_MIN = 2;
const POLL_MS_MAX = 50;
/** A competitor may wait one member timeout for a hung member before it releases its votes. */
const MEMBER_TIMEOUT_COUNT = 2;
/** All readers count as this single competitor, because members may disagree on which reader came first. */
const READERS = Symbol("readers");

/** The acquire round in which a tie is broken. */
interface TiedRound {
  readonly claim: Claim;
  readonly ballots: readonly Ballot[];
  /** Sends the acquire request to this member again. */
  retry(ballot: Ballot): void;
  refuse(why: "held" | "no-quorum"): void;
}

/**
 * Ensures that one of several simultaneous attempts wins a split vote.
 *
 * All clients rank the members of a lock name in the same order. The highest-ranked member that
 * votes is the arbiter. An attempt that the arbiter refused ends at once and releases its votes.
 * The attempt that the arbiter granted keeps its votes and collects the released votes, unless it
 * finds that a competitor already has a majority.
 *
 * The round never releases and reacquires a vote, because a delayed release could remove the
 * second grant. Mutual exclusion does not depend on this class: a win still needs a majority.
 */
export class TieBreaker {
  readonly #host: RoundHost;
  readonly #round: TiedRound;
  readonly #ranked: readonly Ballot[];
  /** The possible arbiters. A failing member stays excluded if it votes later, because a competitor may have given up without its vote. */
  readonly #candidates: readonly Ballot[];
  /** The holder last seen on each member that refused. */
  readonly #competitors = new Map<Ballot, string | typeof READERS>();
  readonly #inspecting = new Set<Ballot>();
  #deadline: Timer | undefined;
  #nextPoll: Timer | undefined;
  #isStopped = false;

  constructor(host: RoundHost, round: TiedRound) {
    const { claim, ballots } = round;
    this.#host = host;
    this.#round = round;
    const members = ballots.map(({ seat }) => seat.member);
    this.#ranked = rankMembers(claim.name, members).flatMap((index) => ballots[index] ?? []);
    this.#candidates = this.#ranked.filter(
      ({ state, seat }) => state !== "pending" || !seat.member.isFailing(claim),
    );
  }

  /** Called whenever other holders' votes keep the round from reaching a majority. */
  review(): void {
    if (this.#arbiter?.state !== "held") this.#deadline ??= this.#startDeadline();
    this.preview();
  }

  /** Called while a failing member's vote is pending. It starts no deadline, because competitors may still wait for that member. */
  preview(): void {
    if (this.#arbiter?.state === "held") this.#round.refuse("held");
    else if (this.#nextPoll === undefined) this.#poll(POLL_MS_MIN);
  }

  stop(): void {
    this.#isStopped = true;
    this.#deadline?.cancel();
    this.#nextPoll?.cancel();
  }

  get #arbiter(): Ballot | undefined {
    return this.#candidates.find(({ state, seat }) =>
      state === "pending" ? !seat.member.isSilent : state === "granted" || state === "held",
    );
  }

  #startDeadline(): Timer {
    const { settings } = this.#host;
    const limitMs = MEMBER_TIMEOUT_COUNT * memberTimeoutMs(settings, this.#round.claim.ttlMs);
    return startPatientTimer(settings.clock, limitMs, () => {
      this.#round.refuse(this.#isCertainlySplit ? "no-quorum" : "held");
    });
  }

  #poll(delayMs: number): void {
    this.#nextPoll = this.#host.settings.clock.setTimer(delayMs, () => {
      this.#poll(Math.min(2 * delayMs, POLL_MS_MAX));
    });
    for (const ballot of inStates(this.#ranked, "held")) {
      if (!this.#inspecting.has(ballot)) void this.#check(ballot);
    }
  }

  /** Records the competitor that holds this member's vote, or requests the vote again. */
  async #check(ballot: Ballot): Promise<void> {
    this.#inspecting.add(ballot);
    const state = await this.#inspect(ballot);
    this.#inspecting.delete(ballot);
    if (this.#isStopped) return;
    // A grant that arrived after the member timeout belongs to this attempt, not to a competitor.
    const competitor =
      state?.held && !ballot.seat.isGranted ? this.#competitorIn(state) : undefined;
    if (competitor === undefined) {
      this.#competitors.delete(ballot);
      if (this.#arbiter?.state === "granted") this.#round.retry(ballot);
    } else {
      this.#competitors.set(ballot, competitor);
      if (this.#competitorVoteCountMax >= this.#host.majority) this.#round.refuse("held");
    }
  }

  /** Returns undefined if the member cannot identify its holder in a way that others can match. */
  async #inspect({ seat }: Ballot): Promise<LockState | undefined> {
    const { provider, isDisposed } = seat.member;
    const isOneBackend = this.#ranked.every(
      (other) => other.seat.member.provider.name === provider.name,
    );
    if (isDisposed || !isOneBackend || provider.asMember === undefined) return undefined;
    try {
      return await provider.inspect?.(this.#round.claim.name);
    } catch {
      return undefined;
    }
  }

  #competitorIn({ units, incarnation }: LockState): string | typeof READERS | undefined {
    if (!units) return incarnation;
    return this.#round.claim.share ? undefined : READERS;
  }

  get #competitorVoteCountMax(): number {
    const competitors = [...this.#competitors.values()];
    return Math.max(
      0,
      ...competitors.map(
        (competitor) => competitors.filter((other) => other === competitor).length,
      ),
    );
  }

  /** True if no competitor has a majority, even with every vote whose holder is unknown. */
  get #isCertainlySplit(): boolean {
    const knownCount = inStates(this.#ranked, "granted").length + this.#competitors.size;
    return this.#competitorVoteCountMax + this.#ranked.length - knownCount < this.#host.majority;
  }
}
