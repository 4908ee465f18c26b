import { LockError } from "../../api/lock-error.ts";
import type { Vote } from "../../provider/membership.ts";
import type { RenewOutcome, RenewRequest } from "../../provider/provider.ts";
import { renewAt } from "../../provider/renew-together.ts";
import type { Timer } from "../../time/clock.ts";
import { startPatientTimer } from "../../time/patient-timer.ts";
import { claimOf } from "./members/member-requests.ts";
import {
  isSuperseded,
  type Renewable,
  recordGrant,
  renewalsOf,
  type Seat,
} from "./members/quorum-holding.ts";
import type { Joined, QuorumMember } from "./members/quorum-member.ts";
import { reasonOf } from "./members/reason.ts";
import type { RoundHost } from "./members/round-context.ts";
import { memberTimeoutMs } from "./quorum-options.ts";
import { checkForOtherHolder, countsTowardLoss } from "./recovery/loss-evidence.ts";
import { repair } from "./recovery/repair.ts";

/** The TTL of a final renewal may be very short, so its timeout is based on at least this TTL. */
const FINAL_TIMEOUT_TTL_MS = 10_000;

type Renewed = RenewOutcome & { readonly status: "renewed" };

/**
 * Renews a batch of leases on all members. A lease is renewed if a majority renews it, with its
 * validity measured from the start of the round. It is lost if too many members have lost it for
 * a majority to remain. Otherwise the outcome is unknown and the previous deadline applies.
 *
 * Each renewal also raises the member's token to the lease's token, so late and repaired grants
 * count like any other. A member that lost the lock is repaired only after a majority has renewed
 * it, and does not vote in that round.
 */
export class RenewalRound {
  readonly #host: RoundHost;
  readonly #tallies: readonly Tally[];
  readonly #startedAtMs: number;
  #pending = 0;
  #resolve!: (outcomes: readonly RenewOutcome[]) => void;
  #timer: Timer | undefined;
  #isOver = false;

  constructor(host: RoundHost, leases: readonly Renewable[]) {
    this.#host = host;
    this.#startedAtMs = host.settings.clock.monotonicMs();
    const memberCount = leases[0]?.holding.seats.length ?? 0;
    this.#tallies = leases.map((lease) => new Tally(host, lease, memberCount));
  }

  /** Resolves when every lease is decided or the member timeout expires. Never rejects. */
  run(): Promise<readonly RenewOutcome[]> {
    return new Promise((resolve) => {
      this.#resolve = resolve;
      const { clock } = this.#host.settings;
      this.#timer = startPatientTimer(clock, this.#timeoutMs(), () => this.#end());
      const members = this.#tallies[0]?.lease.holding.seats.map(({ member }) => member) ?? [];
      for (const member of members) {
        const { joined } = member;
        // A member that has not joined may still hold a lease adopted from another process.
        const joining = joined === undefined ? member.join() : Promise.resolve(joined);
        this.#pending += 1;
        void this.#ask(member, joining);
      }
      if (this.#pending === 0) this.#end();
    });
  }

  async #ask(member: QuorumMember, joining: Promise<Joined>): Promise<void> {
    const { index } = member;
    const joined = await joining.catch(() => undefined);
    const requests = this.#tallies.map((tally) => tally.request(index));
    const isAsked = joined !== undefined && !this.#isOver && !member.isDisposed;
    if (isAsked) for (const tally of this.#tallies) tally.beginRequest(index);
    const outcomes = isAsked ? await renewAt(joined.provider, requests) : [];
    for (const [at, tally] of this.#tallies.entries()) {
      if (isAsked) tally.endRequest(index, outcomes[at]);
      tally.add(index, joined?.identity, outcomes[at]);
      if (this.#isOver) this.#repair(tally);
    }
    this.#pending -= 1;
    if (this.#pending === 0 || this.#tallies.every((tally) => tally.isDecided)) this.#end();
  }

  #end(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#timer?.cancel();
    const { name } = this.#host.settings;
    const outcomes = this.#tallies.map((tally) => {
      const outcome = tally.outcome(name, this.#startedAtMs);
      tally.lease.holding.renewal = outcome.status;
      return outcome;
    });
    this.#resolve(outcomes);
    for (const tally of this.#tallies) this.#repair(tally);
  }

  #repair(tally: Tally): void {
    const { majority, settings } = this.#host;
    const { lease } = tally;
    if (tally.isRenewed) for (const seat of tally.takeMissing()) void repair(lease, seat, majority);
    else if (tally.mayBeLost) {
      // Core retries the renewal, which then counts every member if there was another holder.
      const options = { request: lease.request, random: settings.random };
      void checkForOtherHolder(lease.holding, tally.takeMissing(), options);
    }
  }

  #timeoutMs(): number {
    const ttlsMs = this.#tallies.map(({ lease: { request } }) =>
      request.isFinal ? Math.max(request.ttlMs, FINAL_TIMEOUT_TTL_MS) : request.ttlMs,
    );
    return memberTimeoutMs(this.#host.settings, Math.max(...ttlsMs));
  }
}

/** Counts the members' responses for one lease. */
class Tally {
  readonly lease: Renewable;
  readonly #host: RoundHost;
  readonly #memberCount: number;
  readonly #isRetry: boolean;
  readonly #renewed = new Map<number, Renewed>();
  /** The servers that renewed the lease. Two responses from one server count as one vote. */
  readonly #identities = new Set<string>();
  /** The TTL to which a late request could shorten an extended lock, by member index. */
  readonly #shorterTtlsMs = new Map<number, number>();
  #missing: Seat[] = [];
  #lackingCount = 0;
  #lostCount = 0;
  #lostWhy = "";
  /** Why each member did not renew the lease, by member index. */
  readonly #objections = new Map<number, string>();

  constructor(host: RoundHost, lease: Renewable, memberCount: number) {
    this.#host = host;
    this.lease = lease;
    this.#memberCount = memberCount;
    this.#isRetry = lease.request.isOverdue === true || lease.holding.renewal === "unknown";
    lease.holding.renewal = "sent";
    for (const seat of lease.holding.seats) seat.repairTimer?.cancel();
  }

  /** Builds the request for one member, with that member's state and the lease's token. */
  request(index: number): RenewRequest {
    const { request, holding } = this.lease;
    const { state, renewals } = holding.seats[index] ?? {};
    return {
      ...claimOf(request),
      ...(request.isFinal ? { isFinal: true } : {}),
      ...(request.hasMinHold ? { hasMinHold: true } : {}),
      ...(request.isAdoption ? { isAdoption: true } : {}),
      // A round ends at the member timeout, so core does not see that a member's renewal is still unanswered.
      ...(this.#isRetry && renewals?.isPending ? { isOverdue: true } : {}),
      ...(holding.token === undefined ? {} : { raiseFenceTo: holding.token }),
      ...(state === undefined ? {} : { state }),
    };
  }

  beginRequest(index: number): void {
    const { request, holding } = this.lease;
    const { firstTtlMs = request.ttlMs } = holding;
    const seat = holding.seats[index] as Seat;
    const renewals = renewalsOf(seat);
    const ttlMs = seat.open > 0 ? firstTtlMs : renewals.shortestTtlMs;
    if (ttlMs < request.ttlMs && !request.isFinal) this.#shorterTtlsMs.set(index, ttlMs);
    renewals.begin(request.ttlMs);
  }

  endRequest(index: number, outcome: RenewOutcome | undefined): void {
    const { request, holding } = this.lease;
    holding.seats[index]?.renewals?.end(request.ttlMs, outcome);
  }

  /** Counts one member's response. `identity` identifies the member's server. */
  add(index: number, identity: string | undefined, outcome: RenewOutcome | undefined): void {
    const seat = this.lease.holding.seats[index];
    if (seat === undefined || identity === undefined) return;
    if (outcome?.status === "lost") {
      this.#lacks(seat, outcome.why);
    } else if (outcome?.status === "renewed") {
      recordGrant(seat, outcome.fencingToken);
      if (isSuperseded(this.lease.holding, seat, outcome.fencingToken)) {
        this.#lacks(seat, "another held it since");
      } else this.#count(index, identity, outcome);
    } else if (outcome?.status === "unknown") this.#objections.set(index, reasonOf(outcome.cause));
  }

  #count(index: number, identity: string, outcome: Renewed): void {
    if (this.#identities.has(identity)) return;
    this.#identities.add(identity);
    const validMs = Math.min(outcome.validMs, this.#shorterTtlsMs.get(index) ?? outcome.validMs);
    this.#renewed.set(index, { ...outcome, validMs });
  }

  #lacks(seat: Seat, why: string): void {
    this.#objections.set(seat.member.index, why);
    this.#missing.push(seat);
    this.#lackingCount += 1;
    if (!countsTowardLoss(this.lease.holding, seat)) return;
    this.#lostCount += 1;
    this.#lostWhy = why;
  }

  get isRenewed(): boolean {
    const { offsets, majority } = this.#host;
    return offsets.agreeing([...this.#renewed.keys()]).length >= majority;
  }

  /** The successful renewals whose TTL cannot be shortened by a delayed request. Undefined unless they form a majority. */
  get #lastingMajority(): readonly Renewed[] | undefined {
    const { offsets, majority } = this.#host;
    const indexes = [...this.#renewed.keys()].filter((index) => !this.#shorterTtlsMs.has(index));
    if (offsets.agreeing(indexes).length < majority) return undefined;
    return indexes.map((index) => this.#renewed.get(index) as Renewed);
  }

  get #isLost(): boolean {
    return this.#lostCount > this.#memberCount - this.#host.majority;
  }

  /** True if the lease would be lost if the members that never held it counted. */
  get mayBeLost(): boolean {
    return !this.#isLost && this.#lackingCount > this.#memberCount - this.#host.majority;
  }

  get isDecided(): boolean {
    return this.#lastingMajority !== undefined || this.#isLost;
  }

  outcome(quorumName: string, sentAtMs: number): RenewOutcome {
    const renewed = this.#lastingMajority ?? [...this.#renewed.values()];
    if (this.isRenewed) {
      const endsAtMs = Math.min(...renewed.map((one) => one.sentAtMs + one.validMs));
      const token = this.#host.settings.fencing
        ? (this.lease.holding.token ?? largestToken(renewed))
        : undefined;
      this.lease.holding.token = token;
      const validMs = Math.min(endsAtMs - sentAtMs, ...renewed.map((one) => one.validMs));
      return { status: "renewed", sentAtMs, validMs, fencingToken: token };
    }
    if (this.#isLost) return { status: "lost", why: this.#lostWhy };
    const { name: lockName } = this.lease.request;
    const message =
      `${quorumName}: ${renewed.length} of ${this.#memberCount} members renewed the lock, ` +
      `${this.#host.majority} are needed`;
    return {
      status: "unknown",
      cause: new LockError("NO_QUORUM", message, {
        lockName,
        votes: this.lease.holding.seats.map((_, index) => this.#vote(index)),
        outcome: "unknown",
      }),
    };
  }

  #vote(index: number): Vote {
    const member = this.lease.holding.seats[index]?.member.label ?? "";
    if (this.#renewed.has(index)) return { member, answer: "granted" };
    return {
      member,
      answer: "unknown",
      why: this.#objections.get(index) ?? "no response before the timeout",
    };
  }

  /** Returns the members that have reported this lease as lost since the last call. */
  takeMissing(): readonly Seat[] {
    const missing = this.#missing;
    this.#missing = [];
    return missing;
  }
}

function largestToken(renewed: readonly Renewed[]): bigint | undefined {
  let largest: bigint | undefined;
  for (const { fencingToken } of renewed) {
    if (fencingToken !== undefined && (largest ?? -1n) < fencingToken) largest = fencingToken;
  }
  return largest;
}
