import type { RandomStream } from "@holdfast/command-line/random-stream";
import {
  type AcquireOptions,
  LockError,
  type LockErrorCode,
  type ManagedLease,
} from "@holdfast/core";
import type { Share } from "@holdfast/core/provider";
import { nsOf } from "../world/nanoseconds.ts";
import type { Client } from "./client.ts";
import { Holder } from "./holder.ts";
import { type Hold, sharedAs } from "./observer.ts";
import type { Run } from "./run.ts";
import type { TrackedLease } from "./tracked-lease.ts";

type Method = "try" | "acquire" | "using" | "acquireAll";

interface Call {
  readonly method: Method;
  readonly options: AcquireOptions & { readonly ttlMs: number };
  readonly share: Share | undefined;
  readonly setSize?: number;
}

const METHODS: readonly Method[] = ["try", "acquire", "acquire", "acquire", "using"];
/** The fraction of the calls of the `sets` workload that request a set. */
const SET_CHANCE = 0.5;

/** The errors with which an acquire may fail. */
const CODES_EXPECTED: ReadonlySet<LockErrorCode> = new Set<LockErrorCode>([
  "WAIT_TIMEOUT",
  "ABORTED",
  "BACKEND_UNAVAILABLE",
  "NO_QUORUM",
  "PROVIDER_CLOSED",
]);

/** One concurrent task of a client, which repeatedly acquires, uses and releases locks. */
export class Worker {
  readonly #client: Client;
  readonly #run: Run;
  readonly #random: RandomStream;
  readonly #holder: Holder;

  constructor(client: Client) {
    this.#client = client;
    this.#run = client.run;
    this.#random = client.random;
    this.#holder = new Holder(client);
  }

  /** Runs until the faults end or the client closes. */
  async work(): Promise<void> {
    while (!this.#run.isHealing && !this.#client.isClosed) {
      await this.#client.sleep(this.#random.between(0, this.#restMs()));
      await this.#turn();
    }
  }

  #restMs(): number {
    return this.#run.scenario.ttlMsMax * this.#random.pick([0.01, 0.1, 0.5]);
  }

  async #turn(): Promise<void> {
    const ticket = this.#client.tickets.shift();
    if (ticket !== undefined) return this.#holder.adopt(ticket);
    const { names, workload } = this.#run.scenario;
    if (workload === "sets" && this.#random.chance(SET_CHANCE)) return this.#useSet();
    const name = this.#random.pick(names);
    const share = this.#share();
    const method = this.#random.pick(METHODS);
    const options = { ...this.#options(method), ...share };
    const hold = this.#requested(name, { method, options, share });
    if (method === "using") return this.#use(hold, options);
    const tracked = await this.#acquire(hold, method, options);
    if (tracked === undefined) return;
    await this.#holder.hold(tracked);
    await this.#holder.finish(tracked);
  }

  /** Requests two or more names in a random order, and uses each lease of the set as a single lease. */
  async #useSet(): Promise<void> {
    const { locks, originMs } = this.#client;
    const { observer, scenario } = this.#run;
    const setSize = this.#random.integer(2, scenario.names.length);
    const names = this.#random.shuffled(scenario.names).slice(0, setSize);
    const method = "acquireAll";
    const share = this.#share();
    const options = { ...this.#options(method), ...share };
    const holds = names.map((name) => this.#requested(name, { method, options, share, setSize }));
    const call = `${method} of ${holds.map(({ id, name }) => `${id} (${name})`).join(" ")}`;
    const set = await this.#client
      .settled(call, locks.acquireAll(names, options))
      .catch((error: unknown) => {
        for (const hold of holds) this.#refused(hold, error);
      });
    if (set === undefined) return;
    const leases = holds.map((hold, at) =>
      this.#holder.listen(observer.granted(hold, set.leases[at] as ManagedLease, originMs)),
    );
    await Promise.all(leases.map((tracked) => this.#holder.hold(tracked)));
    // Only one lease may be forgotten or transferred, or most large sets would keep the others waiting for a TTL.
    await Promise.all(
      leases.map((tracked, at) => this.#holder[at === 0 ? "finish" : "release"](tracked)),
    );
  }

  #share(): Share | undefined {
    const { shares } = this.#run.scenario;
    return shares.length === 0 ? undefined : this.#random.pick(shares);
  }

  /** Records the start of a call for one name. */
  #requested(name: string, { method, options, share, setSize }: Call): Hold {
    const { observer } = this.#run;
    const hold = { ...observer.hold(name, this.#client.name, this.#client.host), share };
    observer.record(hold, {
      operation: "acquire",
      phase: "invoke",
      ttlMs: options.ttlMs,
      ...sharedAs(share),
      ...(setSize && { setSize }),
      detail: `${method} ${JSON.stringify({ ...options, signal: options.signal !== undefined })}`,
    });
    return hold;
  }

  #options(method: Method): Call["options"] {
    const random = this.#random;
    const { ttlsMs, ttlMsMax } = this.#run.scenario;
    // A timeout would end a deadlock, so most sets have none.
    const isUnlimited = method === "acquireAll" && random.chance(0.5);
    const waitMs = isUnlimited
      ? undefined
      : random.pick([undefined, 0, ttlMsMax * 0.2, ttlMsMax * 3]);
    return {
      ttlMs: random.pick(ttlsMs),
      ...(method === "try" || waitMs === undefined ? {} : { waitMs }),
      ...(random.chance(0.2) ? { renew: random.chance(0.5) } : {}),
      ...(random.chance(0.15) ? { maxHoldMs: ttlMsMax * random.between(0.1, 3) } : {}),
      ...(random.chance(0.25) ? { signal: this.#abortingSignal() } : {}),
    };
  }

  /** Returns a signal that is already aborted, aborts after some microtasks or after a delay, or never aborts. */
  #abortingSignal(): AbortSignal {
    const random = this.#random;
    const controller = new AbortController();
    const reason = new Error("the workload aborts");
    const abort = (): void => controller.abort(reason);
    const abortAfter = async (microtasks: number): Promise<void> => {
      for (let count = 0; count < microtasks; count += 1) await undefined;
      abort();
    };
    const how = random.integer(0, 9);
    if (how === 0) abort();
    else if (how < 4) void abortAfter(random.integer(0, 30));
    else if (how < 9) this.#client.post(this.#soonNs(), abort);
    return controller.signal;
  }

  #soonNs(): number {
    const delayMs = this.#random.between(0, this.#run.scenario.ttlMsMax);
    return this.#client.host.clock.nowNs + nsOf(delayMs);
  }

  async #acquire(
    hold: Hold,
    method: Method,
    options: AcquireOptions,
  ): Promise<TrackedLease | undefined> {
    const { locks, originMs } = this.#client;
    const { observer } = this.#run;
    const call = method === "try" ? this.#try(hold, options) : locks.acquire(hold.name, options);
    let lease: ManagedLease | undefined;
    try {
      lease = await this.#client.settled(`${method} of ${hold.id}`, call);
    } catch (error) {
      this.#refused(hold, error);
      return undefined;
    }
    if (lease !== undefined) return this.#holder.listen(observer.granted(hold, lease, originMs));
    observer.record(hold, { operation: "acquire", phase: "fail", detail: "held" });
    return undefined;
  }

  #try(hold: Hold, { waitMs: _, ...options }: AcquireOptions): Promise<ManagedLease | undefined> {
    return this.#client.locks.tryAcquire(hold.name, options);
  }

  async #use(hold: Hold, options: AcquireOptions): Promise<void> {
    const { locks, originMs } = this.#client;
    const { observer } = this.#run;
    const result = this.#random.fraction();
    const failure = this.#random.chance(0.2) ? new Error("the work fails") : undefined;
    let tracked: TrackedLease | undefined;
    let wasLost = false;
    const work = async (lease: ManagedLease): Promise<number> => {
      tracked = this.#holder.listen(observer.granted(hold, lease, originMs));
      await this.#holder.hold(tracked);
      wasLost = this.#holder.isOver(tracked);
      this.#holder.releasing(tracked);
      if (failure !== undefined) throw failure;
      return result;
    };
    const outcome = await this.#client
      .settled(`using of ${hold.id}`, locks.using(hold.name, work, options))
      .then(
        (value): unknown => value,
        (error: unknown) => error,
      );
    if (tracked === undefined) return this.#refused(hold, outcome);
    this.#holder.released(tracked, undefined);
    const isLoss = LockError.is(outcome) && outcome.code === "LEASE_LOST";
    const isRight =
      failure === undefined
        ? outcome === result || (isLoss && outcome.result === result)
        : outcome === failure;
    if (!isRight || (wasLost && failure === undefined && !isLoss)) {
      observer.violate("using", `${hold.id} ended with ${String(outcome)}, lost: ${wasLost}`);
    }
  }

  /** Records a failed acquire, and reports an unexpected error as a violation. */
  #refused(hold: Hold, error: unknown): void {
    const { observer } = this.#run;
    if (!LockError.is(error) || !isExpected(error)) {
      const message = error instanceof Error ? (error.stack ?? error.message) : String(error);
      observer.violate("error", `${hold.id} was refused with ${message}`);
      return;
    }
    const phase = error.outcome === "not-applied" ? "fail" : "unknown";
    const detail = `${error.code} ${error.outcome}`;
    observer.record(hold, { operation: "acquire", phase, detail });
  }
}

/** `using` can lose its lease before the callback starts. */
function isExpected({ code }: LockError): boolean {
  return CODES_EXPECTED.has(code) || code === "LEASE_LOST";
}
