import { setTimeout as sleepMs } from "node:timers/promises";
import type { Routes } from "../harness/latency/routing.ts";
import { hostUs } from "../harness/machine/host-clock.ts";
import type { Probe, Sample } from "../harness/scenario.ts";
import type { Arrival, Call } from "./arrivals.ts";
import type { Candidate } from "./candidate.ts";
import { ClientProcess } from "./client-process.ts";
import { holdMsMaxOf } from "./holds.ts";
import { overlapsOf, type Slice, sliceOf } from "./slice-figures.ts";
import { leadInArrivals, warmUpArrivals, warmUpMsMax } from "./warm-up.ts";
import type { Load } from "./workload-rows.ts";

/** The time in which every process receives the start of a slice. */
const START_DELAY_US = 30_000;
const OPEN_MS_PER_PROCESS = 10_000;
/** The default guard of Redlock lasts about a minute, and that of a single Redis server at most as long. */
const GUARD_SECONDS_MAX = 120;
const GUARD_POLL_MS = 1_000;

export interface ServiceOptions extends Load {
  readonly namePrefix: string;
  readonly routes: Routes | undefined;
  /** False if the processes of all candidates do not fit into memory together. */
  readonly keepsProcesses: boolean;
  readonly signal: AbortSignal;
  log(text: string): void;
}

/** The client processes of one candidate, and what they have recorded. */
export class Service implements Probe {
  readonly candidate: Candidate;
  readonly processes: number;
  readonly slices: Slice[] = [];
  /** Includes the unmeasured requests. */
  overlaps = 0;
  /** The fewest calls with which a process warmed up. */
  warmUpCalls: number = Number.POSITIVE_INFINITY;
  firstError: string | undefined;
  /** Whether a client ended without confirming its releases. */
  isInDoubt = false;
  readonly #options: ServiceOptions;
  #clients: ClientProcess[] = [];
  #stopped: Promise<unknown> = Promise.resolve();
  #startCount = 0;
  #isCold = true;
  #hasBacklog = false;

  constructor(candidate: Candidate, options: ServiceOptions) {
    this.candidate = candidate;
    this.processes = candidate.isInProcess ? 1 : options.settings.processes;
    this.#options = options;
  }

  /**
   * Starts the processes, each of which takes one lock. Resolves with whether they connect through the routes.
   * While a restart guard refuses that lock, `onGuard` receives the seconds waited so far.
   */
  async start(onGuard?: (seconds: number) => void): Promise<boolean> {
    const { routes, signal, log } = this.#options;
    const { label, source, downServer } = this.candidate;
    // Some libraries cannot start without all servers, so every client loses the server after it has connected.
    await downServer?.heal();
    signal.throwIfAborted();
    this.#startCount += 1;
    this.#isCold = true;
    this.#hasBacklog = false;
    this.#clients = Array.from({ length: this.processes }, () => new ClientProcess());
    const openMs = OPEN_MS_PER_PROCESS * this.processes;
    await this.#inEach((client) => client.run("open", { source, routes }, openMs));
    const startMs = performance.now();
    for (let isFirst = true; ; isFirst = false) {
      const checks = await this.#inEach((client) => client.run("check", this.#namePrefix, openMs));
      const guard = checks.find((check) => check.guard)?.guard;
      if (guard === undefined) {
        await downServer?.fail("killed");
        return checks.every(({ isRouted }) => isRouted);
      }
      const seconds = Math.round((performance.now() - startMs) / 1000);
      if (seconds > GUARD_SECONDS_MAX) {
        throw new Error(`its restart guard did not end within ${GUARD_SECONDS_MAX} s: ${guard}`);
      }
      if (isFirst)
        log(`${label.id}: waiting up to ${GUARD_SECONDS_MAX} s for a restart guard: ${guard}`);
      onGuard?.(seconds);
      await sleepMs(GUARD_POLL_MS, undefined, { signal });
    }
  }

  async prepare(): Promise<void> {
    if (this.#clients.length === 0) await this.start();
    if (this.#isCold) await this.#warmUp();
    await this.#serve(leadInArrivals(this.#options, this.processes));
  }

  async measure(): Promise<Sample> {
    const { rounds, keepsProcesses } = this.#options;
    this.slices.push(sliceOf(await this.#serve(rounds[this.slices.length] ?? [])));
    // Requests that are still waiting would load the machine during the next candidate's slice.
    if (this.#hasBacklog || !keepsProcesses) await this.stop();
    return {};
  }

  /** Releases the locks and ends the processes. A running slice rejects. */
  async stop(): Promise<void> {
    const stops = this.#clients.splice(0).map(async (client) => {
      if (!(await client.stop())) this.isInDoubt = true;
    });
    this.#stopped = Promise.all([this.#stopped, ...stops]);
    await this.#stopped;
  }

  /** New processes use new names, because the locks of another library can outlive its processes. */
  get #namePrefix(): string {
    return `${this.#options.namePrefix}${this.#startCount}-`;
  }

  async #warmUp(): Promise<void> {
    const arrivals = warmUpArrivals(this.#options, this.processes);
    const calls = await this.#serve(
      arrivals,
      warmUpMsMax(this.#options, this.candidate.warmUpSeconds),
    );
    const counts = this.#clients.map(
      (_, index) => calls.filter(({ process }) => process === index).length,
    );
    this.warmUpCalls = Math.min(this.warmUpCalls, ...counts);
    this.#isCold = false;
  }

  async #serve(arrivals: readonly Arrival[], limitMs?: number): Promise<readonly Call[]> {
    const { seconds, waitMsMax } = this.#options.effort;
    await this.#inEach((client, index) => {
      const own = arrivals.filter(({ process }) => process % this.processes === index);
      return client.run("load", { arrivals: own, namePrefix: this.#namePrefix, waitMsMax });
    });
    const startUs = hostUs() + START_DELAY_US;
    const sliceMsMax =
      (limitMs ?? seconds * 1000) + 2 * waitMsMax + holdMsMaxOf(this.#options.settings);
    const responses = await this.#inEach((client) =>
      client.run("serve", { startUs, limitMs }, sliceMsMax),
    );
    const calls = responses.flatMap((response) => response.calls);
    this.overlaps += overlapsOf(calls);
    this.firstError ??= responses.find(({ firstError }) => firstError)?.firstError;
    this.#hasBacklog ||= calls.some(({ outcome }) => outcome === "unfinished");
    return calls;
  }

  /** Stops all processes if one fails. */
  async #inEach<Value>(
    step: (client: ClientProcess, index: number) => Promise<Value>,
  ): Promise<readonly Value[]> {
    try {
      this.#options.signal.throwIfAborted();
      return await Promise.all(this.#clients.map(step));
    } catch (error) {
      await this.stop();
      throw error;
    }
  }
}
