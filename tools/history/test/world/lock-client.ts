import type { Journal } from "./journal.ts";
import type { Answer, LockRequest, LockServer } from "./lock-server.ts";
import type { Network } from "./network.ts";
import type { Process } from "./process.ts";

export interface ClientParts {
  readonly process: Process;
  readonly members: readonly LockServer[];
  readonly network: Network;
  readonly journal: Journal;
  readonly ttlMs: number;
}

/** The client's view of a grant. */
export interface Lease {
  readonly hold: string;
  readonly holder: string;
  readonly name: string;
  readonly process: Process;
  readonly token: bigint;
  /** On the process's monotonic clock. */
  deadlineMs: number;
  state: "held" | "lost" | "released";
}

/** The response of each member, or undefined after a timeout. */
type Votes<Reply> = readonly (Reply | undefined)[];

const ATTEMPT_MS = 60;
const RETRY_MS = 40;
const POLL_MS = 200;
const MARGIN_MS = 5;
const DRIFT_MS = 2;

/**
 * A correct client for one server or a quorum. Each attempt has a new holder ID, and is released if its outcome is
 * unknown. Validity starts when the request is sent, on the monotonic clock, and allows for drift. A loss is reported
 * by the deadline, even without a network.
 */
export class LockClient {
  readonly process: Process;
  readonly members: readonly LockServer[];
  readonly journal: Journal;
  readonly ttlMs: number;
  readonly #network: Network;
  /** For each hold, the cleanups of its attempts with unknown outcomes. */
  readonly #doubts = new Map<string, Promise<boolean>[]>();
  /** For each waiter, the function that ends its delay. */
  readonly #hints = new Map<string, () => void>();
  /** Waiters that were notified since their last attempt began. */
  readonly #hinted = new Set<string>();

  constructor({ process, members, network, journal, ttlMs }: ClientParts) {
    this.process = process;
    this.members = members;
    this.journal = journal;
    this.ttlMs = ttlMs;
    this.#network = network;
  }

  get quorum(): number {
    return Math.floor(this.members.length / 2) + 1;
  }

  /** The number of members that must confirm a renewal. */
  protected get renewQuorum(): number {
    return this.quorum;
  }

  /** The clock for deadlines. */
  protected nowMs(): number {
    return this.process.monotonicMs();
  }

  /** Converts the lease's deadline to the history's clock. */
  protected validUntilNs({ deadlineMs }: Lease): number {
    return this.process.trueNs(this.process.monotonicMs() + deadlineMs - this.nowMs());
  }

  /** Whether this number of refusals makes a quorum impossible. */
  protected preventsQuorum(count: number): boolean {
    return count > this.members.length - this.quorum;
  }

  /** Waits for the lock. Returns undefined after `waitMs`. */
  async acquire(name: string, hold: string, waitMs: number): Promise<Lease | undefined> {
    const { process } = this;
    const caller = { process, hold, name };
    const untilMs = process.monotonicMs() + waitMs;
    this.journal.note(caller, "acquire invoke", { ttlMs: this.ttlMs });
    for (let count = 1; ; count += 1) {
      const request = this.request(name, hold, `${hold}.${count}`);
      const lease = await this.attempt(request);
      if (lease !== undefined) {
        const validUntilNs = this.validUntilNs(lease);
        this.journal.note(caller, "acquire ok", { token: `${lease.token}`, validUntilNs });
        this.keep(lease);
        return lease;
      }
      const leftMs = untilMs - process.monotonicMs();
      if (leftMs <= 0) break;
      await this.turn(request, leftMs);
    }
    await this.giveUp(caller);
    return undefined;
  }

  request(name: string, waiter: string, holder: string): LockRequest {
    const proposal = BigInt(Math.floor(this.process.wallMs() * 1_000));
    const hint = (): void => {
      this.#hinted.add(waiter);
      this.#hints.get(waiter)?.();
    };
    const { ttlMs, process: from } = this;
    return { name, holder, ttlMs, proposal, waiter, joins: this.members.length === 1, from, hint };
  }

  /** Makes one attempt on all members, and releases the votes if there is no quorum. */
  protected async attempt(request: LockRequest): Promise<Lease | undefined> {
    const sentMs = this.nowMs();
    this.#hinted.delete(request.waiter);
    const votes = await this.sendToAll(
      (member) => member.acquire(request),
      ({ granted }) => granted,
    );
    const tokens = votes.flatMap((vote) => (vote?.granted === true ? [vote.token] : []));
    const token = tokens.reduce(largerOf, 0n);
    const isTaken = tokens.length >= this.quorum && (await this.agreed(request, votes, token));
    const deadlineMs = this.deadlineOf(sentMs);
    if (isTaken && this.nowMs() < deadlineMs) return this.lease(request, token, deadlineMs);
    this.noteQueued(request, votes);
    this.releaseVotes(request, votes);
    return undefined;
  }

  /** If the members returned different tokens, writes the highest token to a quorum before the lease begins. */
  protected async agreed(
    request: LockRequest,
    votes: Votes<Answer>,
    token: bigint,
  ): Promise<boolean> {
    const tokens = votes.flatMap((vote) => (vote?.granted === true ? [vote.token] : []));
    if (tokens.every((other) => other === token)) return true;
    const raised = await this.sendToAll(
      (member) => member.renew(request, token),
      (isMine) => isMine,
    );
    return raised.filter((isMine) => isMine === true).length >= this.quorum;
  }

  protected lease({ name, waiter, holder }: LockRequest, token: bigint, deadlineMs: number): Lease {
    const { process } = this;
    return { hold: waiter, holder, name, process, token, deadlineMs, state: "held" };
  }

  /** The deadline counts from before the request was sent, and allows for clock drift. */
  protected deadlineOf(sentMs: number): number {
    return sentMs + this.ttlMs * 0.99 - DRIFT_MS - MARGIN_MS;
  }

  /** Releases the attempt on every member that did not refuse it. */
  protected releaseVotes(request: LockRequest, votes: Votes<Answer>): void {
    const doubtful = this.members.filter((_, index) => votes[index]?.granted !== false);
    if (doubtful.length > 0) this.releaseUntilConfirmed(request, doubtful);
  }

  /** Retries the release until each of these members has responded. */
  protected releaseUntilConfirmed(request: LockRequest, members: readonly LockServer[]): void {
    const doubts = this.#doubts.get(request.waiter) ?? [];
    this.#doubts.set(request.waiter, doubts);
    const all = members.map(async (member): Promise<boolean> => {
      for (;;) {
        const answer = await this.sendTo(member, () => member.release(request));
        if (answer !== undefined) return answer;
        await this.process.sleep(RETRY_MS);
      }
    });
    const isQuorum = (answers: readonly boolean[]): boolean =>
      answers.filter((wasOurs) => wasOurs).length >= this.quorum;
    doubts.push(Promise.all(all).then(isQuorum));
  }

  /** Waits for a notification or until the next poll. */
  protected turn(request: LockRequest, leftMs: number): Promise<void> {
    const pauseMs = request.joins ? POLL_MS : this.process.world.between(10, 80);
    return this.hint(request, Math.min(pauseMs, leftMs));
  }

  /** Waits at most `waitMsMax` for a notification, including any that arrived during the last attempt. */
  protected async hint({ waiter }: LockRequest, waitMsMax: number): Promise<void> {
    if (this.#hinted.has(waiter)) return;
    await new Promise<void>((resolve) => {
      this.#hints.set(waiter, resolve);
      this.process.after(waitMsMax, resolve);
    });
    this.#hints.delete(waiter);
  }

  /** Ends a wait. The outcome is unknown until every cleanup has finished. */
  protected async giveUp(caller: {
    readonly process: Process;
    readonly hold: string;
    readonly name: string;
  }): Promise<void> {
    const { hold, name } = caller;
    const [lead] = this.members;
    if (this.members.length === 1 && lead !== undefined) {
      await this.sendTo(lead, () => lead.leave(name, hold) ?? true);
    }
    const doubts = this.#doubts.get(hold) ?? [];
    const settled = Promise.all(doubts);
    const isSettled = await Promise.race([settled.then(() => true), this.process.sleep(0)]);
    this.journal.note(caller, isSettled === true ? "acquire fail" : "acquire unknown");
    if (isSettled === true) return;
    this.journal.note(caller, "release invoke");
    const wasOurs = (await settled).includes(true);
    this.journal.note(caller, wasOurs ? "release ok" : "release fail");
  }

  /** Starts the renewal and deadline timers of a lease. */
  protected keep(lease: Lease): void {
    this.watch(lease);
    this.process.after(this.ttlMs / 3, () => void this.renewal(lease));
  }

  protected watch(lease: Lease): void {
    this.process.after(lease.deadlineMs - this.nowMs(), () => this.look(lease));
  }

  protected look(lease: Lease): void {
    if (lease.state !== "held") return;
    if (this.nowMs() >= lease.deadlineMs) this.lose(lease);
    else this.watch(lease);
  }

  protected async renewal(lease: Lease): Promise<void> {
    if (lease.state !== "held") return;
    if (this.nowMs() >= lease.deadlineMs) {
      this.lose(lease);
      return;
    }
    const outcome = await this.renew(lease);
    if (outcome === "refused") this.lose(lease);
    const pauseMs = outcome === "renewed" ? this.ttlMs / 3 : RETRY_MS;
    this.process.after(pauseMs, () => void this.renewal(lease));
  }

  async renew(lease: Lease): Promise<"renewed" | "refused" | "unknown"> {
    const { journal } = this;
    const sentMs = this.nowMs();
    const request = this.request(lease.name, lease.hold, lease.holder);
    journal.note(lease, "renew invoke");
    const votes = await this.sendToAll(
      (member) => this.renewAt(member, request, lease.token),
      (isMine) => isMine,
    );
    if (votes.filter((isMine) => isMine === true).length >= this.renewQuorum) {
      if (lease.state === "held") lease.deadlineMs = this.deadlineOf(sentMs);
      journal.note(lease, "renew ok", { validUntilNs: this.validUntilNs(lease) });
      return "renewed";
    }
    const isRefused = this.preventsQuorum(votes.filter((isMine) => isMine === false).length);
    journal.note(lease, isRefused ? "renew fail" : "renew unknown");
    return isRefused ? "refused" : "unknown";
  }

  protected renewAt(member: LockServer, request: LockRequest, token: bigint): boolean {
    return member.renew(request, token);
  }

  lose(lease: Lease): void {
    if (lease.state !== "held") return;
    lease.state = "lost";
    this.journal.note(lease, "lost ok");
  }

  async release(lease: Lease): Promise<void> {
    const request = this.request(lease.name, lease.hold, lease.holder);
    lease.state = lease.state === "held" ? "released" : lease.state;
    this.journal.note(lease, "release invoke");
    const votes = await this.sendToAll(
      (member) => this.releaseAt(member, request),
      (wasMine) => wasMine,
    );
    const count = (reply: boolean): number => votes.filter((vote) => vote === reply).length;
    if (count(true) >= this.quorum) this.journal.note(lease, "release ok");
    else
      this.journal.note(
        lease,
        this.preventsQuorum(count(false)) ? "release fail" : "release unknown",
      );
    const silent = this.members.filter((_, index) => votes[index] === undefined);
    if (silent.length > 0) this.releaseUntilConfirmed(request, silent);
  }

  protected releaseAt(member: LockServer, request: LockRequest): boolean {
    return member.release(request);
  }

  /** Sends a request to all members. Resolves as soon as a quorum has accepted it or a quorum is impossible. */
  protected sendToAll<Reply>(
    operation: (member: LockServer) => Reply,
    isYes: (reply: Reply) => boolean,
  ): Promise<Votes<Reply>> {
    const votes: (Reply | undefined)[] = this.members.map(() => undefined);
    return new Promise((resolve) => {
      let [yes, no] = [0, 0];
      for (const [index, member] of this.members.entries()) {
        void this.sendTo(member, () => operation(member)).then((reply) => {
          votes[index] = reply;
          if (reply !== undefined && isYes(reply)) yes += 1;
          else no += 1;
          if (yes >= this.quorum || this.preventsQuorum(no)) resolve([...votes]);
        });
      }
    });
  }

  /** Sends a request to one member. Resolves with undefined after a timeout. */
  protected sendTo<Reply>(member: LockServer, operation: () => Reply): Promise<Reply | undefined> {
    const limit = this.process.sleep(ATTEMPT_MS).then(() => undefined);
    return Promise.race([this.exchange(member, operation), limit]);
  }

  protected exchange<Reply>(member: LockServer, operation: () => Reply): Promise<Reply> {
    const [here, there] = [this.process, member.process];
    return new Promise((resolve) => {
      this.#network.send(here, there, () => {
        const reply = operation();
        this.#network.send(there, here, () => resolve(reply));
      });
    });
  }

  protected noteQueued({ waiter, name }: LockRequest, votes: Votes<Answer>): void {
    const [vote] = votes;
    if (this.members.length > 1 || vote?.granted !== false || vote.why !== "held") return;
    this.journal.note({ process: this.process, hold: waiter, name }, "wait ok");
  }
}

function largerOf(one: bigint, other: bigint): bigint {
  return one < other ? other : one;
}
