import { LockError, type LockErrorCode } from "@holdfast/core";
import { NS_PER_MS, nsOf } from "../world/nanoseconds.ts";
import { World } from "../world/world.ts";
import type { Backend, BackendParts, Server } from "./backend.ts";
import { checkHistory } from "./check-history.ts";
import { Client } from "./client.ts";
import { clientClock, drawClock } from "./clock-traits.ts";
import { Faults, SERVER_BACK_MS_MAX } from "./faults.ts";
import { MemoryBackend } from "./memory-backend.ts";
import { Observer } from "./observer.ts";
import { RedisBackend } from "./redis-backend.ts";
import { RemoteBackend } from "./remote-backend.ts";
import { Resource } from "./resource.ts";
import type { Run, Sabotage } from "./run.ts";
import { type Choice, drawScenario, EVENTS_MIN } from "./scenario.ts";
import { describeError, type SeedResult } from "./seed-result.ts";
import { startSplitVotes } from "./split-votes.ts";
import type { TrackedLease } from "./tracked-lease.ts";
import { Worker } from "./worker.ts";

export interface SeedOptions extends Choice {
  readonly sabotage?: (() => Sabotage) | undefined;
  /** Receives each line of the trace as it is produced. */
  readonly print?: ((line: string) => void) | undefined;
}

/** The virtual time after which the fault phase ends, even if it produced too few events. */
const SAFETY_MS_MAX = 600_000;
/** Added to the restart guard, so that all members vote when the clients start. */
const WARM_UP_MS = 2_000;
/** The time allowed for running calls to finish. It far exceeds the longest wait of a workload. */
const FINISH_MS_MAX = 300_000;
const PROGRESS_SLACK_MS = 5_000;
/** The longest message delay, as a multiple of the longest TTL. */
const SLOW_SHARE = 2;
/** Longer than any driver needs to reconnect. */
const RECONNECT_MS = 3_000;
/** The time allowed for responses that are still in flight after all clients have closed. */
const REST_MS = 100_000;
/** A run with more events is considered an endless loop. */
const EVENTS_MAX = 100_000;
/** Sets wait longer, and on a quorum they poll meanwhile. */
const SETS_EVENTS_MAX = 400_000;

/** Runs one seed to completion. The same seed gives the same trace hash on any machine. */
export async function runSeed(seed: number, options: SeedOptions = {}): Promise<SeedResult> {
  return await new SeedRun(seed, options).run();
}

/** Errors that are retried, because a member's restart guard can outlast an acquire's tolerance for outages. */
const TRANSIENT_CODES: ReadonlySet<LockErrorCode> = new Set<LockErrorCode>([
  "BACKEND_UNAVAILABLE",
  "NO_QUORUM",
]);

class SeedRun {
  readonly #seed: number;
  readonly #run: Run;
  readonly #workers = new Set<Promise<void>>();
  readonly #timersLateMs: number;
  #clientCount = 0;

  constructor(seed: number, { sabotage, print, ...choice }: SeedOptions) {
    this.#seed = seed;
    const world = new World(seed, print);
    const scenario = drawScenario(world, choice);
    world.trace.add("scenario", JSON.stringify(scenario));
    const observer = new Observer(world, scenario);
    const broken = sabotage?.() ?? {};
    this.#timersLateMs = broken.timersLateMs ?? 0;
    const backend = backendOf({ world, scenario, observer, sabotage: broken });
    observer.watchServers(backend.servers);
    this.#run = {
      world,
      scenario,
      backend,
      observer,
      resource: new Resource(world),
      clients: [],
      isHealing: false,
    };
  }

  async run(): Promise<SeedResult> {
    const run = this.#run;
    const { world, scenario, observer } = run;
    const onRejection = (reason: unknown): void =>
      observer.violate("unhandled", describeError(reason));
    process.on("unhandledRejection", onRejection);
    try {
      await this.#until(scenario.restartGuardMs + WARM_UP_MS, () => false);
      for (let count = 0; count < scenario.clientCount; count += 1) this.#startClient();
      const faults = new Faults(run, () => this.#startClient());
      if (scenario.workload === "empty-restarts")
        await this.#until(SAFETY_MS_MAX, () => this.#hasServedEveryClient());
      if (scenario.workload !== "split-votes") faults.start();
      else startSplitVotes(run, { faults, track: (client, work) => this.#track(client, work) });
      await this.#until(SAFETY_MS_MAX, () => world.scheduler.eventCount >= scenario.eventCountMin);
      faults.heal();
      await this.#heal(faults);
      await this.#closeAll();
    } finally {
      process.off("unhandledRejection", onRejection);
    }
    this.#checkHistory();
    const { eventCount } = world.scheduler;
    if (eventCount < EVENTS_MIN) observer.violate("events", `only ${eventCount} events`);
    const traceHash = world.trace.digest();
    return { seed: this.#seed, scenario, eventCount, traceHash, violations: observer.violations };
  }

  #hasServedEveryClient(): boolean {
    const { observer, scenario } = this.#run;
    const served = observer.history.filter(
      ({ operation, phase }) => operation === "acquire" && phase === "ok",
    );
    return new Set(served.map(({ client }) => client)).size === scenario.clientCount;
  }

  #startClient(): void {
    const { world, backend, scenario } = this.#run;
    this.#clientCount += 1;
    const name = `c${this.#clientCount}`;
    const clock = drawClock(world.random(`clock of ${name}`), clientClock(scenario));
    const host = backend.sharedHost ?? world.addHost(name, clock);
    host.clock.lateMs = this.#timersLateMs;
    host.receive("message", () => {
      const client = new Client(name, host, this.#run);
      const { clients } = this.#run;
      this.#run.clients = [...clients.filter((other) => other.isAlive && !other.isClosed), client];
      if (scenario.workload === "split-votes") return;
      for (let fiber = 0; fiber < scenario.fibersPerClient; fiber += 1) {
        this.#track(client, new Worker(client).work());
      }
    });
  }

  /** Tracks work that must finish unless its process crashes. */
  #track(client: Client, work: Promise<void>): void {
    const ended = work.then(
      () => void this.#workers.delete(ended),
      (error: unknown) => {
        this.#workers.delete(ended);
        this.#run.observer.violate("error", `${client.name} failed: ${describeError(error)}`);
      },
    );
    this.#workers.add(ended);
    this.#owners.set(ended, client);
  }

  readonly #owners = new Map<Promise<void>, Client>();

  #isWorkOver(): boolean {
    for (const work of this.#workers) if (this.#owners.get(work)?.isAlive) return false;
    return true;
  }

  /** After the faults have ended, checks that all work finishes and that every client can acquire every lock. */
  async #heal({ aheadMsMax }: Faults): Promise<void> {
    const run = this.#run;
    run.isHealing = true;
    run.world.trace.add("run", "all faults have ended");
    if (run.scenario.workload === "sets" && (await this.#isDeadlocked(aheadMsMax))) {
      return this.#reportPending("the calls wait, but no caller holds a lock", "deadlock");
    }
    await this.#until(FINISH_MS_MAX, () => this.#isWorkOver());
    if (!this.#isWorkOver()) this.#reportPending("after all faults ended");
    await this.#until(this.#calmMs, () => false);
    await this.#takeAll();
    if (run.scenario.memberCount === 1) return;
    // Without a minority, every remaining member must vote, including one whose corrected clock has extended a lock.
    await this.#until(aheadMsMax, () => false);
    await this.#takeAllWithoutMinority();
  }

  /**
   * Runs until the work is over, or until no call has started or ended in the time within which every lock must be
   * available. A waiting set renews its names, so a deadlock of sets outlasts that time.
   */
  async #isDeadlocked(aheadMsMax: number): Promise<boolean> {
    const { observer, world } = this.#run;
    const endNs = world.nowNs + nsOf(FINISH_MS_MAX);
    while (world.nowNs < endNs) {
      const { length } = observer.history;
      await this.#until(this.#calmMs + this.#progressMs + aheadMsMax, () => this.#isWorkOver());
      if (this.#isWorkOver() || this.#isStorm) return false;
      if (observer.history.length === length) return true;
    }
    return false;
  }

  /** Runs the first `clientCount` clients concurrently, each acquiring every lock in turn. */
  async #takeAll(clientCount: number = Number.POSITIVE_INFINITY): Promise<void> {
    const able = this.#run.clients.filter((client) => client.isAlive && !client.isClosed);
    for (const client of able.slice(0, clientCount)) {
      client.host.receive("message", () => this.#track(client, this.#takeEach(client)));
    }
    await this.#until(FINISH_MS_MAX, () => this.#isWorkOver());
    if (!this.#isWorkOver()) this.#reportPending("while acquiring every lock");
  }

  /** Checks that every lock can be acquired while a minority of the members is down, paused or partitioned. */
  async #takeAllWithoutMinority(): Promise<void> {
    const { backend, scenario, world } = this.#run;
    const random = world.random("minority");
    const missing = backend.servers.slice(0, scenario.memberCount - scenario.majority);
    const ends = missing.map((server) => failure(server, world, random.pick(FAILURES)));
    await this.#takeAll(2);
    for (const end of ends) end();
    await this.#until(this.#calmMs, () => false);
  }

  /** The time after which delayed messages have arrived and drivers have reconnected. */
  get #calmMs(): number {
    return SLOW_SHARE * this.#run.scenario.ttlMsMax + RECONNECT_MS;
  }

  /**
   * The time within which every lock must be available, allowing for expiry, restart guards and backward clock jumps.
   */
  get #progressMs(): number {
    const { ttlMsMax, restartGuardMs } = this.#run.scenario;
    return 2 * ttlMsMax + restartGuardMs + SERVER_BACK_MS_MAX + PROGRESS_SLACK_MS;
  }

  async #takeEach(client: Client): Promise<void> {
    const { names } = this.#run.scenario;
    for (const name of names) await this.#take(client, name, this.#progressMs);
  }

  /** Acquires and releases the lock within `waitMs`, retrying transient errors. */
  async #take(client: Client, name: string, waitMs: number): Promise<void> {
    const { observer, scenario } = this.#run;
    const { clock } = client.host;
    const endMs = clock.monotonicMs() + waitMs;
    for (;;) {
      const hold = observer.hold(name, client.name, client.host);
      const ttlMs = scenario.ttlsMs[0] as number;
      observer.record(hold, { operation: "acquire", phase: "invoke", ttlMs, detail: "progress" });
      const leftMs = Math.max(1, endMs - clock.monotonicMs());
      try {
        const call = client.locks.acquire(name, { waitMs: leftMs });
        const lease = await client.settled(`progress of ${hold.id}`, call);
        return await this.#release(client, observer.granted(hold, lease, client.originMs));
      } catch (error) {
        const isTransient = LockError.is(error) && TRANSIENT_CODES.has(error.code);
        const detail = LockError.is(error) ? error.code : String(error);
        observer.record(hold, { operation: "acquire", phase: "unknown", detail });
        if (isTransient && clock.monotonicMs() < endMs) continue;
        const message = `${client.name} did not acquire ${name} within ${waitMs} ms: ${describeError(error)}`;
        return observer.violate("progress", message);
      }
    }
  }

  async #release(client: Client, tracked: TrackedLease): Promise<void> {
    const { observer } = this.#run;
    const { hold, lease } = tracked;
    tracked.endNs = client.host.clock.nowNs;
    observer.record(hold, { operation: "release", phase: "invoke" });
    const outcome = await client.settled(`release of ${hold.id}`, lease.release());
    // A lease with a short TTL can expire before its release arrives.
    const isOver = client.host.clock.nowNs >= tracked.validUntilNs;
    if (outcome !== "released" && !isOver) {
      observer.violate(
        "progress",
        `the release of ${hold.id} returned ${outcome} without any fault`,
      );
    }
    observer.record(hold, { operation: "release", phase: "ok" });
  }

  async #closeAll(): Promise<void> {
    const { observer, backend, clients, scenario } = this.#run;
    const closing = clients.filter((client) => client.isAlive);
    for (const client of closing) {
      client.host.receive("message", () => this.#track(client, client.close()));
    }
    await this.#until(
      FINISH_MS_MAX,
      () => this.#isWorkOver() && closing.every((each) => each.isClosed),
    );
    if (!this.#isWorkOver()) this.#reportPending("while closing");
    for (const host of new Set(closing.map((client) => client.host))) {
      const { pendingTimers } = host.clock;
      if (pendingTimers > 0)
        observer.violate("leftover", `${pendingTimers} timers on ${host.name}`);
    }
    await this.#until(REST_MS + 2 * scenario.ttlMsMax, () => false);
    for (const server of backend.servers) {
      const left = server.leftovers();
      if (left.length > 0) observer.violate("leftover", `${server.host.name}: ${left.join(" ")}`);
    }
    for (const client of clients) {
      if (client.isAlive && client.pending.length > 0) this.#reportPending("after closing");
    }
  }

  #reportPending(when: string, rule = "stuck"): void {
    const { clients, observer } = this.#run;
    const pending = clients
      .filter((client) => client.isAlive && client.pending.length > 0)
      .map((client) => `${client.name}: ${client.pending.join(", ")}`);
    observer.violate(rule, `${when}: ${pending.join("; ") || "a worker has not finished"}`);
  }

  /** Runs the simulation until `isOver` returns true or `durationMs` has elapsed. */
  async #until(durationMs: number, isOver: () => boolean): Promise<void> {
    const { world, observer } = this.#run;
    const endNs = world.nowNs + nsOf(durationMs);
    let isPast = false;
    const end = world.scheduler.at(endNs, () => {
      isPast = true;
    });
    await world.run({
      isOver: () => isPast || isOver() || this.#isStorm,
      settled: () => observer.settled(),
      threw: (error) => observer.violate("error", describeError(error)),
    });
    end.isCancelled = true;
    if (!this.#isStorm) return;
    const { eventCount } = world.scheduler;
    observer.violate("storm", `${eventCount} events in ${world.nowNs / NS_PER_MS} ms`);
  }

  get #isStorm(): boolean {
    const { world, scenario } = this.#run;
    const countMax = scenario.workload === "sets" ? SETS_EVENTS_MAX : EVENTS_MAX;
    return world.scheduler.eventCount > countMax;
  }

  #checkHistory(): void {
    const { observer, scenario } = this.#run;
    for (const { checker, message } of checkHistory(observer.history, scenario)) {
      observer.violate(checker, message);
    }
  }
}

const FAILURES = ["down", "hanging", "cut off"] as const;

/** Injects a failure, and returns the function that ends it. */
function failure(server: Server, world: World, how: (typeof FAILURES)[number]): () => void {
  world.trace.add(server.host.name, `is ${how}`);
  switch (how) {
    case "down":
      server.crash("nothing");
      return () => server.start();
    case "hanging":
      server.host.pause();
      return () => server.host.resume();
    case "cut off": {
      const links = world.linksOf({ server: server.host });
      const opens = links.map((link) => link.block("toServer"));
      return () => {
        for (const open of opens) open();
      };
    }
  }
}

function backendOf(parts: BackendParts): Backend {
  const { topology } = parts.scenario;
  if (topology === "memory") return new MemoryBackend(parts);
  return topology.includes("redis") ? new RedisBackend(parts) : new RemoteBackend(parts);
}
