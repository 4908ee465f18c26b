import type { Vote } from "../../../provider/membership.ts";
import type { AcquireRequest, Claim, LockState, Refusal } from "../../../provider/provider.ts";
import { startPatientTimer } from "../../../time/patient-timer.ts";
import type { RoundHost } from "../majority/majority.ts";
import type { QuorumMember } from "../members/quorum-member.ts";
import { memberTimeoutMs } from "../quorum-options.ts";

/** How long waiters avoid a member that failed one of them. */
const SKIP_MS = 3_000;

/**
 * Lets waiters read the members before they request votes. A vote would occupy a member that the holder must repair,
 * and a read of a single member would mistake a missed release for a holder.
 */
export class Polls {
  readonly #host: RoundHost;
  readonly #members: readonly QuorumMember[];
  readonly #skippedUntilMs = new Map<QuorumMember, number>();
  /** Members that owe the response to a read that timed out. Further reads would pile up on a hung server. */
  readonly #overdue = new Set<QuorumMember>();

  constructor(host: RoundHost, members: readonly QuorumMember[]) {
    this.#host = host;
    this.#members = members;
  }

  /** Resolves with a refusal if other holders prevent a majority, or with undefined if an attempt may win or must report an outage. */
  async refusal(request: AcquireRequest): Promise<Refusal | undefined> {
    const { majority } = this.#host;
    const members = this.#members.filter((member) => !this.#overdue.has(member));
    // Reading a session's lock can scan the server's whole lock table, so it waits until another member lacks the lock.
    const unread = members.filter(({ provider }) => provider.capabilities.endsBy === "session");
    const pending = new Set<QuorumMember>();
    const blocking = new Map<QuorumMember, LockState>();
    let freeCount = 0;
    let wake = (): void => undefined;
    const read = async (member: QuorumMember): Promise<void> => {
      pending.add(member);
      const state = await this.#read(member, request);
      pending.delete(member);
      if (state === "free") freeCount += 1;
      else if (state !== "unknown") blocking.set(member, state);
      wake();
    };
    for (const member of members) if (!unread.includes(member)) void read(member);
    while (freeCount <= this.#members.length - majority && !request.signal?.aborted) {
      if (freeCount > 0) for (const member of unread.splice(0)) void read(member);
      const likelyCount = [...pending].filter((each) => this.isResponsive(each, request)).length;
      const mayWin = freeCount + unread.length + likelyCount >= majority;
      if (!mayWin && freeCount + blocking.size >= majority)
        return refusalOf(this.#members, blocking);
      if (likelyCount === 0) break;
      await new Promise<void>((resolve) => {
        wake = resolve;
        request.signal?.addEventListener("abort", wake);
      });
      request.signal?.removeEventListener("abort", wake);
    }
    return undefined;
  }

  isResponsive(member: QuorumMember, claim: Claim): boolean {
    const untilMs = this.#skippedUntilMs.get(member) ?? Number.NEGATIVE_INFINITY;
    const isSkipped = this.#overdue.has(member) || this.#host.settings.elapsed.nowMs() < untilMs;
    return !isSkipped && !member.isFailing(claim);
  }

  skip(member: QuorumMember): void {
    this.#skippedUntilMs.set(member, this.#host.settings.elapsed.nowMs() + SKIP_MS);
  }

  /** Resolves with the lock that blocks the request, or with `unknown` after a failure or the member timeout. */
  #read(member: QuorumMember, claim: Claim): Promise<LockState | "free" | "unknown"> {
    const { settings } = this.#host;
    return new Promise((resolve) => {
      const reading = member.inspect(claim.name).then(
        (state) => resolve(state?.held && !(claim.share && state.units) ? state : "free"),
        () => resolve("unknown"),
      );
      const timeOut = (): void => {
        this.#overdue.add(member);
        void reading.then(() => this.#overdue.delete(member) && this.skip(member));
        resolve("unknown");
      };
      const timeoutMs = memberTimeoutMs(settings, claim.ttlMs);
      const timer = startPatientTimer(settings.clock, timeoutMs, timeOut, { ref: false });
      void reading.then(() => timer.cancel());
    });
  }
}

function refusalOf(
  members: readonly QuorumMember[],
  blocking: ReadonlyMap<QuorumMember, LockState>,
): Refusal {
  const votes = members.map(
    (each): Vote =>
      blocking.has(each)
        ? { member: each.label, answer: "held" }
        : { member: each.label, answer: "unknown", why: "no vote was requested" },
  );
  const retryAfterMs = Math.min(
    ...[...blocking.values()].flatMap(({ remainingMs }) => remainingMs ?? []),
  );
  return {
    granted: false,
    why: "held",
    votes,
    ...(Number.isFinite(retryAfterMs) && { retryAfterMs }),
  };
}
