import { setTimeout as sleep } from "node:timers/promises";
import type { Crowd } from "@holdfast/backends/chaos/fleet";
import { RandomStream } from "@holdfast/command-line/random-stream";
import { FileRecorder } from "@holdfast/history";
import { ResourceClient } from "../resource/resource-client.ts";
import type { ShiftedClock, Subject, SubjectClient } from "../subject.ts";
import { Caller } from "./caller.ts";
import { findSubject } from "./find-subject.ts";
import { PauseDetector } from "./pause-detector.ts";
import { checkRecovery } from "./recovery-check.ts";
import { WorkerHost } from "./worker-host.ts";
import type { Ticket, WorkerCommand, WorkerReport } from "./worker-message.ts";
import type { WorkerPlan } from "./worker-plan.ts";

type Report = (report: WorkerReport) => void;

interface WorkerParts {
  readonly host: WorkerHost;
  readonly recorder: FileRecorder;
  readonly clients: readonly SubjectClient[];
  readonly callers: readonly Caller[];
  readonly clock: Mutable<ShiftedClock>;
  readonly subject: Subject;
  readonly openClient: (clientIndex: number) => Promise<SubjectClient>;
  readonly report: Report;
}

type Mutable<Type> = { -readonly [Key in keyof Type]: Type[Key] };

/** How long to wait for pending calls after closing the clients. The checkers report calls that remain pending. */
const PENDING_CALLS_MS_MAX = 10_000;

/** How often a blocked worker checks its leases. */
const BLOCK_CHECK_MS = 20;

const PROBE_TRIES_MAX = 3;
const PAUSED_SHARE_MAX = 0.2;

/** Runs the workload of a worker process and executes the parent's commands. */
export class Worker {
  readonly #parts: WorkerParts;
  readonly #running: Promise<unknown>;
  readonly #pauses: PauseDetector;
  /** Pending acquires started by `gather` commands. */
  readonly #burstCalls = new Set<Promise<void>>();
  readonly #closing = new AbortController();

  private constructor(parts: WorkerParts) {
    this.#parts = parts;
    this.#pauses = new PauseDetector(parts.recorder, parts.host.plan.process);
    const isProbe = parts.host.plan.role === "probe";
    this.#running = isProbe
      ? this.#probe()
      : Promise.all(parts.callers.map((caller) => caller.run()));
  }

  /** Connects the clients and starts the workload. */
  static async start(plan: WorkerPlan, nowNs: () => number, report: Report): Promise<Worker> {
    const subject = await findSubject(plan.subject);
    if (subject === undefined) throw new Error(`there is no subject ${plan.subject}`);
    const recorder = new FileRecorder(plan.historyFile, nowNs);
    const host = new WorkerHost({
      plan,
      recorder,
      resource: await ResourceClient.connect(plan.resourcePath),
      random: new RandomStream(plan.seed, plan.process),
      sendTicket: (ticket: Ticket) => report({ kind: "ticket", ticket }),
      reportProblem: (rule, error) => report({ kind: "problem", rule, message: messageOf(error) }),
    });
    const clock = { wallShiftMs: 0, sleptMs: 0 };
    const onHang = (call: string): void => report({ kind: "problem", rule: "hang", message: call });
    const { backend, url, clientCount, ttlsMs } = plan;
    const ttlMsMax = Math.max(...ttlsMs);
    const openClient = (clientIndex: number): Promise<SubjectClient> =>
      subject.open({ backend, url, clientIndex, ttlMsMax, clock, onHang });
    const clients = await Promise.all(
      Array.from({ length: clientCount }, (_, index) => openClient(index)),
    );
    const callers = callersOf({ host, clients, subject }, clientCount * plan.callersPerClient);
    return new Worker({ host, recorder, clients, callers, clock, subject, openClient, report });
  }

  /** True if the library cannot be closed completely. */
  get endsByExit(): boolean {
    return this.#parts.subject.endsByExit === true;
  }

  /** Resolves when a probe has tried every lock, or when a regular worker starts closing. */
  get running(): Promise<unknown> {
    return this.#running;
  }

  execute(command: WorkerCommand): void {
    const { host, clock } = this.#parts;
    if (command.kind === "stall") this.#stall(command.ms);
    else if (command.kind === "block") this.#block(command.ms);
    else if (command.kind === "abort") host.abortPending();
    else if (command.kind === "calm") host.isCalm = command.isCalm;
    else if (command.kind === "idle") host.isIdle = command.isIdle;
    else if (command.kind === "die") host.diesOnGrant = true;
    else if (command.kind === "check-recovery") void this.#checkRecovery(command.recoveryMs);
    else if (command.kind === "gather") this.#gather(command.crowd);
    else if (command.kind === "shift-wall-clock") clock.wallShiftMs += command.ms;
    else if (command.kind === "suspend") this.#suspend(command.ms);
    else if (command.kind === "ticket") host.tickets.push(command.ticket);
  }

  /** Closes the clients, which releases their locks, without waiting for running operations first. */
  async close(): Promise<void> {
    const { host, recorder, clients } = this.#parts;
    host.startClosing();
    this.#closing.abort();
    const releasing = [...host.open].filter((tracked) => tracked.releasing());
    await Promise.all(clients.map((client) => client.close()));
    for (const tracked of releasing) tracked.released("unknown", "closed");
    const late = sleep(PENDING_CALLS_MS_MAX, undefined, { ref: false });
    await Promise.race([Promise.all([this.#running, ...this.#burstCalls]), late]);
    this.#pauses[Symbol.dispose]();
    host.resource[Symbol.dispose]();
    recorder[Symbol.dispose]();
  }

  async #checkRecovery(recoveryMs: number): Promise<void> {
    const { host, clients, openClient, report } = this.#parts;
    const failures = await checkRecovery({
      clients,
      openClient: () => openClient(0),
      prefix: `recovery/${host.plan.process}`,
      ttlMs: Math.max(...host.plan.ttlsMs),
      recoveryMs,
      signal: this.#closing.signal,
    });
    for (const failure of failures) host.reportProblem("recovery", failure);
    report({ kind: "recovery-checked" });
  }

  /** Starts a burst of waiters, each with its own caller. */
  #gather({ name, waiterCount, waitMsMax }: Crowd): void {
    if (this.#parts.host.isClosing) return;
    for (const caller of callersOf(this.#parts, waiterCount)) {
      const call = caller.acquireOnce(name, waitMsMax).finally(() => this.#burstCalls.delete(call));
      this.#burstCalls.add(call);
    }
  }

  /**
   * Simulates a system suspend. The history's clock does not advance, so leases that would expire during the suspend
   * are recorded as lost first.
   */
  #suspend(ms: number): void {
    const { clock, host, subject } = this.#parts;
    if (subject.isOnTargetClock !== true) return;
    const ended = [...host.open].filter((tracked) => tracked.expiresDuringSuspend(ms));
    clock.sleptMs += ms;
    for (const { holding, ids } of ended) {
      if (holding.isValid?.() !== true) continue;
      host.reportProblem(
        "sleep",
        `${ids.hold} is still valid after a suspend of ${ms} ms that outlasted it`,
      );
    }
  }

  /** Blocks the event loop, which looks like a pause to other processes. */
  #stall(ms: number, work?: () => void): void {
    const { host, recorder } = this.#parts;
    const { process } = host.plan;
    const who = { process, client: "", hold: "", name: "", phase: "ok" } as const;
    recorder.record({ ...who, operation: "pause", detail: "busy loop" });
    const untilMs = performance.now() + ms;
    while (performance.now() < untilMs) work?.();
    recorder.record({ ...who, operation: "resume" });
  }

  /** Blocks the event loop while checking every lease, so that the history shows what the holder relied on. */
  #block(ms: number): void {
    const { host, subject } = this.#parts;
    const ttlMsMax = Math.max(...host.plan.ttlsMs);
    const boundMs = subject.blockedMsMax && subject.blockedMsMax(ttlMsMax) + ttlMsMax;
    const beganAtMs = performance.now();
    const sleeper = new Int32Array(new SharedArrayBuffer(4));
    const overdue = new Set<string>();
    this.#stall(ms, () => {
      const isOverdue = boundMs !== undefined && performance.now() - beganAtMs > boundMs;
      for (const tracked of host.open) {
        if (tracked.checkWhileBlocked() && isOverdue) overdue.add(tracked.ids.hold);
      }
      Atomics.wait(sleeper, 0, 0, BLOCK_CHECK_MS);
    });
    for (const hold of overdue) {
      host.reportProblem(
        "blocked",
        `${hold} was still valid after its process had hung for ${boundMs} ms`,
      );
    }
  }

  async #probe(): Promise<void> {
    const { host, callers } = this.#parts;
    const { names, probeWaitMs } = host.plan;
    const probeOne = async (name: string, index: number): Promise<void> => {
      for (let tryCount = 1; ; tryCount += 1) {
        const pausedMs = this.#pauses.pausedMs;
        const why = await callers[index % callers.length]?.probe(name, probeWaitMs);
        if (why === undefined) return;
        // Retry if the process was descheduled for much of the wait, because the timeout then proves nothing.
        const hasRun = this.#pauses.pausedMs - pausedMs < probeWaitMs * PAUSED_SHARE_MAX;
        if (!hasRun && tryCount < PROBE_TRIES_MAX) continue;
        return host.reportProblem("progress", `${name} was not granted to a new client: ${why}`);
      }
    };
    await Promise.all(names.map(probeOne));
  }
}

/** Creates `count` callers and assigns them to the clients round-robin. */
function callersOf(
  { host, clients, subject }: Pick<WorkerParts, "host" | "clients" | "subject">,
  count: number,
): readonly Caller[] {
  return Array.from({ length: count }, (_, index) => {
    const clientIndex = index % clients.length;
    const clientName = `${host.plan.process}.${clientIndex}`;
    return new Caller({
      host,
      client: clients[clientIndex] as SubjectClient,
      clientName,
      subject,
    });
  });
}

function messageOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
