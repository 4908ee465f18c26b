import type { RandomStream } from "@holdfast/command-line/random-stream";
import { LockError, type ReleaseOutcome, type Ticket } from "@holdfast/core";
import { nsOf } from "../world/nanoseconds.ts";
import type { Client } from "./client.ts";
import { sharedAs } from "./observer.ts";
import type { Run } from "./run.ts";
import type { TrackedLease } from "./tracked-lease.ts";

type Step = "sleep" | "assert" | "write" | "renew" | "stall";

const STEPS: readonly Step[] = ["sleep", "sleep", "assert", "write", "write", "renew", "stall"];
const STEPS_MAX = 5;
const SIGNAL_CHANCE = 0.85;
/** Allows for floating-point rounding in the clocks. */
const ROUNDING_NS = 1_000;

/** Simulates a program that holds a lease: it works, checks the lease and releases it. */
export class Holder {
  readonly #client: Client;
  readonly #run: Run;
  readonly #random: RandomStream;

  constructor(client: Client) {
    this.#client = client;
    this.#run = client.run;
    this.#random = client.random;
  }

  /** Adds an abort listener to most leases. */
  listen(tracked: TrackedLease): TrackedLease {
    if (!this.#random.chance(SIGNAL_CHANCE)) return tracked;
    const { signal } = tracked.lease;
    const onAbort = (): void =>
      this.#run.observer.lost(tracked, String((signal.reason as LockError).why));
    if (signal.aborted) onAbort();
    else signal.addEventListener("abort", onAbort, { once: true });
    tracked.hasSignal = true;
    return tracked;
  }

  /** Whether the holder has released the lease or was notified of its loss. */
  isOver(tracked: TrackedLease): boolean {
    return tracked.endNs <= this.#client.host.clock.nowNs;
  }

  async hold(tracked: TrackedLease): Promise<void> {
    const stepCount = this.#random.integer(0, STEPS_MAX);
    for (let step = 0; step < stepCount && !this.isOver(tracked); step += 1) {
      await this.#step(tracked);
    }
  }

  /** Detaches, forgets or releases the lease, at random. */
  async finish(tracked: TrackedLease): Promise<void> {
    const random = this.#random;
    if (random.chance(0.1)) return this.#transfer(tracked);
    if (random.chance(0.05)) return this.#forget(tracked);
    await this.release(tracked);
  }

  async adopt(ticket: Ticket): Promise<void> {
    const { observer } = this.#run;
    const { name, host, locks, originMs } = this.#client;
    const { ttlMs } = ticket;
    const share = ticket.share && { atMost: Number.POSITIVE_INFINITY, ...ticket.share };
    const hold = { ...observer.hold(ticket.name, name, host), share };
    const request = { ttlMs, ...sharedAs(share), detail: "adopt" };
    observer.record(hold, { operation: "acquire", phase: "invoke", ...request });
    try {
      const lease = await this.#client.settled(`adoption by ${hold.id}`, locks.adopt(ticket));
      const tracked = this.listen(observer.granted(hold, lease, originMs));
      await this.hold(tracked);
      await this.release(tracked);
    } catch (error) {
      if (!LockError.is(error)) throw error;
      observer.record(hold, { operation: "acquire", phase: "unknown", detail: error.code });
    }
  }

  /** Records the start of a release. */
  releasing(tracked: TrackedLease): void {
    if (tracked.endNs === Number.POSITIVE_INFINITY) tracked.endNs = this.#client.host.clock.nowNs;
    this.#run.observer.record(tracked.hold, { operation: "release", phase: "invoke" });
  }

  /** Records the end of a release. The outcome is undefined with `using`, which does not expose it. */
  released(tracked: TrackedLease, outcome: ReleaseOutcome | undefined): void {
    const phases = { released: "ok", absent: "fail", unknown: "unknown" } as const;
    const phase = outcome === undefined ? "unknown" : phases[outcome];
    this.#run.observer.record(tracked.hold, { operation: "release", phase });
  }

  async #step(tracked: TrackedLease): Promise<void> {
    const step = this.#random.pick(STEPS);
    switch (step) {
      case "sleep":
        return this.#client.sleep(this.#sleepMs(tracked));
      case "assert":
        return void this.#assert(tracked);
      case "write":
        return this.#write(tracked);
      case "renew":
        return this.renew(tracked);
      case "stall":
        if (this.#run.scenario.faults.includes("client-stall")) this.#stall(tracked);
    }
  }

  #sleepMs({ lease }: TrackedLease): number {
    const share = this.#random.pick([0.02, 0.1, 0.4, 1.5]);
    return this.#random.between(0, lease.ttlMs * (this.#run.isHealing ? 0.05 : share));
  }

  /** Blocks the event loop, and checks the lease immediately afterwards. */
  #stall(tracked: TrackedLease): void {
    if (this.#run.isHealing) return;
    this.#client.host.stall(nsOf(this.#random.between(0, 2) * tracked.lease.ttlMs));
    this.#assert(tracked);
  }

  /** Returns whether `assertValid` passes, and reports a violation if it passes after the deadline. */
  #assert(tracked: TrackedLease): boolean {
    const { observer } = this.#run;
    const { lease, hold } = tracked;
    try {
      lease.assertValid();
    } catch (error) {
      if (!LockError.is(error) || error.code !== "LEASE_LOST") throw error;
      this.#run.observer.lost(tracked, `${error.why} at assertValid`);
      return false;
    }
    const overdueNs = hold.host.clock.nowNs - tracked.validUntilNs;
    if (overdueNs >= ROUNDING_NS) {
      observer.violate(
        "assert-valid",
        `assertValid() of ${hold.id} succeeded ${overdueNs} ns after its deadline`,
      );
    }
    observer.asserted(tracked);
    return true;
  }

  /**
   * Increments the resource with a read and a write, so that a second holder would cause a lost update. A shared holder
   * only reads.
   */
  async #write(tracked: TrackedLease): Promise<void> {
    const { resource, observer } = this.#run;
    const { hold, lease } = tracked;
    const token = lease.fencingToken;
    if (token === undefined || !this.#assert(tracked)) return;
    const { name, share } = hold;
    const isShared = share !== undefined;
    const { host } = this.#client;
    observer.record(hold, { operation: "read", phase: "invoke", token });
    const read = await this.#client.settled(
      "read",
      resource.request(host, { name, token, isShared }),
    );
    const phase = read.isAccepted ? "ok" : "fail";
    observer.record(hold, { operation: "read", phase, value: read.value });
    if (isShared || !read.isAccepted) return;
    observer.record(hold, { operation: "write", phase: "invoke", token });
    const value = read.value + 1;
    const write = await this.#client.settled(
      "write",
      resource.request(host, { name, token, value }),
    );
    const end = write.isAccepted ? "ok" : "fail";
    observer.record(hold, { operation: "write", phase: end, token });
  }

  async renew(tracked: TrackedLease): Promise<void> {
    const { lease, hold } = tracked;
    const { world } = this.#run;
    world.trace.add(this.#client.name, `${hold.id} renews`);
    try {
      await this.#client.settled(`renewal of ${hold.id}`, lease.renew());
    } catch (error) {
      if (!LockError.is(error)) throw error;
      world.trace.add(this.#client.name, `${hold.id} is not renewed: ${error.code}`);
    }
  }

  /** Returns undefined if the lease had been lost. */
  async release(tracked: TrackedLease): Promise<ReleaseOutcome | undefined> {
    const { lease, hold } = tracked;
    const wasLost = this.isOver(tracked) || tracked.isEnded;
    this.releasing(tracked);
    const released = lease.release();
    const isRepeated = this.#random.chance(0.1);
    if (isRepeated && lease.release() !== released) {
      this.#run.observer.violate("release", `${hold.id} was released twice, with two promises`);
    }
    const outcome = await this.#client.settled(`release of ${hold.id}`, released);
    // A lost lease was released when the loss occurred, so this call's outcome is not meaningful.
    const meaningful = wasLost ? undefined : outcome;
    this.released(tracked, meaningful);
    return meaningful;
  }

  /** Delays the release until the lease ends by itself, or for two TTLs. */
  async #forget(tracked: TrackedLease): Promise<void> {
    const { ttlMs } = tracked.lease;
    for (let round = 0; round < 4 && !this.isOver(tracked); round += 1) {
      await this.#client.sleep(ttlMs / 2);
      if (!this.#run.isHealing) this.#assert(tracked);
    }
    await this.release(tracked);
  }

  /** Returns undefined if the lease cannot be detached. */
  detach(tracked: TrackedLease): Ticket | undefined {
    const { observer } = this.#run;
    const { lease, hold } = tracked;
    let ticket: Ticket;
    try {
      ticket = lease.detach();
    } catch (error) {
      if (!LockError.is(error)) throw error;
      return undefined;
    }
    this.releasing(tracked);
    observer.record(hold, { operation: "release", phase: "unknown", detail: "detached" });
    return ticket;
  }

  /** Transfers the lease by ticket to a random client, which can be this one. */
  async #transfer(tracked: TrackedLease): Promise<void> {
    const { lease } = tracked;
    const ticket = this.detach(tracked);
    if (ticket === undefined) return void (await this.release(tracked));
    const recipient = this.#random.pick(this.#run.clients);
    const arrivesNs =
      this.#client.host.clock.nowNs + nsOf(this.#random.between(0, lease.ttlMs / 4));
    recipient.post(arrivesNs, () => void recipient.tickets.push(ticket));
  }
}
