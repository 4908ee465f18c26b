import { LockError } from "../../../api/lock-error.ts";
import { abortedError } from "../../../provider/common-errors.ts";
import type { AcquireRequest, EnqueueRequest, Grant } from "../../../provider/provider.ts";
import { deadlineMs } from "../../../time/deadline.ts";
import { startPatientTimer } from "../../../time/patient-timer.ts";
import { claimOf } from "../members/member-requests.ts";
import type { Seat } from "../members/quorum-holding.ts";
import type { QuorumMember } from "../members/quorum-member.ts";
import { memberTimeoutMs, type QuorumSettings } from "../quorum-options.ts";
import { TURN_MS_MAX, Turn } from "./turn.ts";

const POLL_MS_MIN = 10;
/** The poll interval as a fraction of the time already waited, so that a long wait slows to the usual backoff. */
const POLL_FRACTION = 1 / 40;

interface Origin {
  /** The member that granted the turn. */
  readonly lead: QuorumMember;
  /** The first usable lead at the time when the turn was requested. */
  readonly firstChoice: QuorumMember | undefined;
}

/**
 * Serializes the attempts of waiting processes. Simultaneous attempts would split the vote, and
 * queues on several members could deadlock. Waiters therefore queue on one member, the lead, and
 * make an attempt when they receive the turn. The winner passes the turn on when it releases the
 * lock. If the turn expires first, the next waiter polls.
 *
 * The queue grants turns rather than the lock itself, because a queued grant would bypass the
 * restart guard. Readers share a turn. While a writer has the turn, the lead refuses new readers.
 *
 * Mutual exclusion does not depend on turns. If no lead responds, waiters poll with backoff.
 */
export class Turns {
  readonly #settings: QuorumSettings;
  /** The turns of waiters that were refused and will retry, by their abort signal. */
  readonly #kept = new Map<AbortSignal, { readonly turn: Turn; readonly drop: () => void }>();
  /** Leads that did not respond, and the time until which they are skipped. */
  readonly #skippedUntilMs = new Map<QuorumMember, number>();
  readonly #origins = new WeakMap<Turn, Origin>();
  /** The turns of current lock holders, by holder ID. */
  readonly #held = new Map<string, Turn>();

  constructor(settings: QuorumSettings) {
    this.#settings = settings;
  }

  /**
   * Returns the turn kept for the request's signal, or waits for a new turn on the first usable
   * lead. Returns undefined if no lead grants a turn or a lead does not respond. Rejects only with
   * `ABORTED`.
   */
  async take(
    request: EnqueueRequest,
    leads: readonly QuorumMember[],
  ): Promise<{ readonly turn: Turn; readonly isNew: boolean } | undefined> {
    const kept = this.#takeKept(request.signal);
    if (kept !== undefined && !this.#hasBetterLead(kept, leads)) {
      const renewal = kept.keep();
      const { lead } = this.#origins.get(kept) as Origin;
      // Polls avoid a vacant lead, so only the renewal shows that it has become slow.
      if (renewal && kept.vacant.includes(lead.index)) this.#watch(lead, renewal, request.ttlMs);
      return { turn: kept, isNew: false };
    }
    kept?.release();
    const firstChoice = leads.find((lead) => this.#isUsable(lead));
    for (const lead of leads) {
      // Unresponsive members are sorted last, so no usable lead remains.
      if (lead.isSilent) return undefined;
      if (this.#isSkipped(lead)) continue;
      const answer = await this.#queueAt(lead, request);
      if (answer === "silent") {
        this.#skip(lead);
        return undefined;
      }
      if (answer === undefined) continue;
      this.#origins.set(answer, { lead, firstChoice });
      return { turn: answer, isNew: true };
    }
    return undefined;
  }

  /**
   * Returns true if a reader was granted the lock although a writer has the turn. `seats` are in
   * lead order. A lead that does not respond in time is skipped, because the writer skips it too.
   * Returns false if the request is aborted.
   */
  overtookWriter(request: AcquireRequest, grant: Grant, seats: readonly Seat[]): Promise<boolean> {
    const lead = seats.find(({ member }) => this.#isUsable(member));
    const { name, signal, ttlMs, allowance } = request;
    if (lead === undefined || lead.isGranted || signal?.aborted) return Promise.resolve(false);
    const { clock, elapsed, validityMsMin } = this.#settings;
    const untilMs = deadlineMs(elapsed.at(grant.sentAtMs), grant, allowance) - validityMsMin;
    const spareMs = Math.max(0, untilMs - elapsed.nowMs()) / 2;
    const limitMs = Math.min(memberTimeoutMs(this.#settings, ttlMs), spareMs);
    return new Promise((resolve) => {
      const settle = (isWaiting: boolean | Promise<boolean>): void => {
        timer.cancel();
        signal?.removeEventListener("abort", skip);
        resolve(isWaiting);
      };
      const skip = (): void => settle(false);
      const timer = startPatientTimer(clock, limitMs, () => {
        this.#skip(lead.member);
        settle(this.overtookWriter(request, grant, seats.slice(seats.indexOf(lead) + 1)));
      });
      signal?.addEventListener("abort", skip);
      isWriterWaiting(lead, name).then(settle, skip);
    });
  }

  /**
   * Skips a member if the vote that a waiter has just requested exceeds the member timeout. Readers do not wait longer
   * for a lead, so a writer's turn on that member would not stop them.
   */
  watchVote({ member, answer }: Seat, ttlMs: number): void {
    if (member.turnQueue !== undefined) this.#watch(member, answer, ttlMs);
  }

  /** Skips the member unless `answer` settles within the member timeout. */
  #watch(member: QuorumMember, answer: Promise<unknown> | undefined, ttlMs: number): void {
    const limitMs = memberTimeoutMs(this.#settings, ttlMs);
    const skip = (): void => this.#skip(member);
    const timer = startPatientTimer(this.#settings.clock, limitMs, skip, { ref: false });
    const cancel = (): void => timer.cancel();
    answer?.then(cancel, cancel);
  }

  /**
   * Keeps the turn for the next request with this signal, and passes it on if the signal aborts.
   */
  keep(turn: Turn, signal: AbortSignal): void {
    if (signal.aborted) {
      turn.release();
      return;
    }
    const drop = (): void => this.#takeKept(signal)?.release();
    this.#kept.set(signal, { turn, drop });
    signal.addEventListener("abort", drop, { once: true });
  }

  /**
   * The longest delay before the next attempt with a kept turn. A holder that did not wait has no turn to pass on, so
   * only polling detects its release. The interval grows with the number of kept turns, which limits the extra attempts
   * of a process to 1,000 a second.
   */
  pollMs(turn: Turn): number {
    return Math.max(POLL_MS_MIN, turn.ageMs * POLL_FRACTION, this.#kept.size);
  }

  /** Keeps the turn until this holder releases the lock. */
  hold(turn: Turn, holderId: string): void {
    this.#held.set(holderId, turn);
    // Evict expired turns.
    for (const [oldest, { isOver }] of this.#held) {
      if (!isOver) return;
      this.#held.delete(oldest);
    }
  }

  /** Passes this holder's turn, if any, to the next waiter. */
  released(holderId: string): void {
    this.#held.get(holderId)?.release();
    this.#held.delete(holderId);
  }

  /** Releases every turn. */
  close(): void {
    for (const { drop } of this.#kept.values()) drop();
    for (const turn of this.#held.values()) turn.release();
    this.#held.clear();
  }

  #takeKept(signal: AbortSignal): Turn | undefined {
    const kept = this.#kept.get(signal);
    if (kept === undefined) return undefined;
    this.#kept.delete(signal);
    signal.removeEventListener("abort", kept.drop);
    return kept.turn.isOver ? undefined : kept.turn;
  }

  /**
   * True if the turn's lead is now skipped, or a lead that was passed over has recovered. The other processes follow
   * the better lead and pass the lock on without a gap, so a waiter that kept its turn on another member would starve.
   */
  #hasBetterLead(turn: Turn, leads: readonly QuorumMember[]): boolean {
    const { lead, firstChoice } = this.#origins.get(turn) as Origin;
    const usable = leads.filter((each) => this.#isUsable(each));
    if (this.#isSkipped(lead)) return usable.length > 0;
    return firstChoice !== undefined && usable.indexOf(firstChoice) > 0;
  }

  #isUsable(lead: QuorumMember): boolean {
    return !lead.isSilent && !this.#isSkipped(lead);
  }

  #skip(lead: QuorumMember): void {
    this.#skippedUntilMs.set(lead, this.#settings.elapsed.nowMs() + TURN_MS_MAX);
  }

  #isSkipped(lead: QuorumMember): boolean {
    const untilMs = this.#skippedUntilMs.get(lead);
    return untilMs !== undefined && this.#settings.elapsed.nowMs() < untilMs;
  }

  /** Waits for a turn on one member. Returns undefined if the member has no queue or refuses. */
  async #queueAt(
    lead: QuorumMember,
    request: EnqueueRequest,
  ): Promise<Turn | "silent" | undefined> {
    const { turnQueue } = lead;
    if (turnQueue === undefined) return undefined;
    const { description, signal } = request;
    const holderId = this.#settings.random.holderId();
    const ttlMs = Math.min(request.ttlMs, TURN_MS_MAX);
    const claim = claimOf({ ...request, holderId, ttlMs });
    let isSilent = false;
    const asked = { ...claim, mode: "exclusive", renewable: true, signal } as const;
    try {
      const answer = await turnQueue.queue.enqueue(
        description === undefined ? asked : { ...asked, description },
      );
      if (answer.granted) return new Turn(turnQueue, this.#settings, { ...answer, ...claim });
    } catch (error) {
      isSilent = !LockError.is(error) || error.code === "BACKEND_UNAVAILABLE";
      const isNothing = LockError.is(error) && error.outcome === "not-applied";
      if (!isNothing) turnQueue.release({ ...claim, inDoubt: true });
    }
    if (signal.aborted) throw abortedError("quorum", { lockName: request.name, signal });
    return isSilent ? "silent" : undefined;
  }
}

async function isWriterWaiting(lead: Seat, name: string): Promise<boolean> {
  await lead.answer;
  if (lead.isGranted || lead.member.isDisposed) return false;
  // A refusal does not prove that a writer is waiting: the lead may still store a finished writer's lock.
  const turn = await lead.member.turnQueue?.queue.inspect?.(name);
  return turn?.held === true && !turn.units;
}
