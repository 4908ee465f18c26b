import { setTimeout as sleep } from "node:timers/promises";
import type { Crowd, Fleet } from "@holdfast/backends/chaos/fleet";
import type { Recorder } from "@holdfast/history";
import {
  BACKGROUND_EXIT_CODE,
  LEFTOVER_EXIT_CODE,
  UNCONNECTED_EXIT_CODE,
  type WorkerOrder,
  type WorkerReport,
} from "../worker/worker-message.ts";
import type { WorkerPlan } from "../worker/worker-plan.ts";
import type { Blame } from "./problem.ts";
import { type ProcessEnd, WorkerProcess } from "./worker-process.ts";

interface FleetOptions {
  readonly size: number;
  /** The plan of a process of that name. */
  readonly planOf: (process: string) => WorkerPlan;
  readonly env: Readonly<Record<string, string>>;
  readonly recorder: Recorder;
  readonly blame: Blame;
  /** Aborts when the run ends early. Then processes may end by the same Ctrl-C. */
  readonly signal: AbortSignal;
}

interface WorkerSlot {
  process: WorkerProcess;
  /** What the run has done to it; what ends otherwise has ended by itself. */
  fate: "runs" | "killed" | "closes";
  isPaused: boolean;
}

/** Longer than clients try to connect to servers that are there. */
const READY_MS_MAX = 60_000;
/** Longer than its own bounds: a process that still runs then hangs. */
const CLOSE_MS_MAX = 30_000;
const RECONNECT_PAUSE_MS = 500;
/** How a process ends that was asked to close: by itself, or in a way that is told elsewhere. */
const GOOD_ENDS: ReadonlySet<number | string | null> = new Set([
  0,
  BACKGROUND_EXIT_CODE,
  LEFTOVER_EXIT_CODE,
  UNCONNECTED_EXIT_CODE,
  "SIGKILL",
]);

/** The worker processes of a run, each in its place; who has ended is replaced until the fleet closes. */
export class ProcessFleet implements Fleet {
  readonly #options: FleetOptions;
  readonly #slots: WorkerSlot[] = [];
  readonly #endTimesMs: number[] = [];
  #startCount = 0;
  #ticketCount = 0;
  #isClosing = false;
  #isCalm = false;

  constructor(options: FleetOptions) {
    this.#options = options;
    for (let index = 0; index < options.size; index += 1) this.#start(index);
  }

  get size(): number {
    return this.#options.size;
  }

  get names(): readonly string[] {
    return this.#at(0).process.plan.names;
  }

  /** How many processes there have been. */
  get startCount(): number {
    return this.#startCount;
  }

  /** The number of processes that are running or have ended within the last `withinMs`. */
  recentCount(withinMs: number): number {
    const sinceMs = performance.now() - withinMs;
    return this.size + this.#endTimesMs.filter((endMs) => endMs > sinceMs).length;
  }

  /** Resolves when every running process has checked G-15. Failures are reported as problems. */
  async checkRecovery(recoveryMs: number): Promise<void> {
    await Promise.all(this.#slots.map(({ process }) => process.checkRecovery(recoveryMs)));
  }

  /** Resolves when everybody is connected, or the run ends early. Rejects when somebody takes for ever. */
  async ready(): Promise<void> {
    const { signal } = this.#options;
    const limit = AbortSignal.any([signal, AbortSignal.timeout(READY_MS_MAX)]);
    const over = new Promise<void>((resolve) => {
      if (limit.aborted) resolve();
      limit.addEventListener("abort", () => resolve(), { once: true });
    });
    await Promise.race([over, Promise.all(this.#slots.map(({ process }) => process.ready))]);
    if (limit.aborted && !signal.aborted) {
      throw new Error(`the workers had not connected after ${READY_MS_MAX} ms`);
    }
  }

  async kill(index: number): Promise<void> {
    const slot = this.#at(index);
    if (slot.fate === "runs") {
      slot.fate = "killed";
      this.#record(slot, "crash", "SIGKILL");
      slot.process.signal("SIGKILL");
    }
    await slot.process.ended;
  }

  /** SIGKILL as soon as it has a lock, and after `withinMs` in any case. Resolves when it is gone. */
  async killHolder(index: number, withinMs: number): Promise<void> {
    const slot = this.#at(index);
    if (slot.fate !== "runs") return;
    slot.fate = "killed";
    slot.process.send({ kind: "die" });
    const timer = setTimeout(() => {
      this.#record(slot, "crash", "SIGKILL");
      slot.process.signal("SIGKILL");
    }, withinMs);
    await slot.process.ended;
    clearTimeout(timer);
  }

  pause(index: number): void {
    const slot = this.#at(index);
    if (slot.fate !== "runs" || slot.isPaused) return;
    slot.isPaused = true;
    this.#record(slot, "pause", "SIGSTOP");
    slot.process.signal("SIGSTOP");
  }

  resume(index: number): void {
    const slot = this.#at(index);
    if (!slot.isPaused) return;
    slot.isPaused = false;
    slot.process.signal("SIGCONT");
    this.#record(slot, "resume");
  }

  async askToClose(index: number): Promise<void> {
    const slot = this.#at(index);
    this.resume(index);
    await this.#close(slot);
  }

  /** To all processes, also those that come: see {@link WorkerOrder}. */
  setCalm(isCalm: boolean): void {
    this.#isCalm = isCalm;
    for (const { process } of this.#slots) process.send({ kind: "calm", isCalm });
  }

  stall(index: number, ms: number): void {
    this.#send(index, { kind: "stall", ms });
  }

  abort(index: number): void {
    this.#send(index, { kind: "abort" });
  }

  setIdle(index: number, isIdle: boolean): void {
    this.#send(index, { kind: "idle", isIdle });
  }

  gather(index: number, crowd: Crowd): void {
    this.#send(index, { kind: "gather", crowd });
  }

  shiftWallClock(index: number, ms: number): void {
    this.#send(index, { kind: "shift-wall-clock", ms });
  }

  suspend(index: number, ms: number): void {
    this.#send(index, { kind: "suspend", ms });
  }

  /** Ends all of them, and replaces nobody any more. */
  async close(): Promise<void> {
    this.#isClosing = true;
    for (const index of this.#slots.keys()) this.resume(index);
    await Promise.all(this.#slots.map((slot) => this.#close(slot)));
  }

  /** Ends all of them at once, for a run that has failed. */
  async abandon(): Promise<void> {
    this.#isClosing = true;
    for (const slot of this.#slots) {
      if (slot.process.hasEnded) continue;
      slot.fate = "killed";
      this.#record(slot, "crash", "abandoned");
      slot.process.signal("SIGKILL");
    }
    await Promise.all(this.#slots.map(({ process }) => process.ended));
  }

  #start(index: number): void {
    const { planOf, env } = this.#options;
    this.#startCount += 1;
    const plan = planOf(`w${this.#startCount}`);
    const process = new WorkerProcess(plan, {
      env,
      onReport: (report) => this.#hear(index, report),
    });
    const slot: WorkerSlot = { process, fate: "runs", isPaused: false };
    this.#slots[index] = slot;
    void process.ready.then(() => process.send({ kind: "calm", isCalm: this.#isCalm }));
    void this.#replaceWhenEnded(index, slot);
  }

  async #replaceWhenEnded(index: number, slot: WorkerSlot): Promise<void> {
    const end = await slot.process.ended;
    this.#endTimesMs.push(performance.now());
    await this.#judge(slot, end);
    if (!this.#isClosing) this.#start(index);
  }

  /** An end that nobody ordered is a violation. */
  async #judge(slot: WorkerSlot, { code, signal, stderr }: ProcessEnd): Promise<void> {
    const { blame, signal: ended } = this.#options;
    const name = slot.process.plan.process;
    if (code === LEFTOVER_EXIT_CODE) blame("leaks", `process ${name} closed but leaked ${stderr}`);
    if (slot.fate === "closes" && !GOOD_ENDS.has(code ?? signal) && !ended.aborted)
      blame("background", `process ${name} ended with ${code ?? signal} while closing: ${stderr}`);
    if (slot.fate !== "runs") return;
    // Nobody saw when it began to end; by now it relies on nothing any more.
    this.#record(slot, "crash", "ended by itself");
    if (code === UNCONNECTED_EXIT_CODE) {
      await sleep(RECONNECT_PAUSE_MS);
    } else if (code !== BACKGROUND_EXIT_CODE && !ended.aborted) {
      blame("background", `process ${name} exited unexpectedly: ${signal ?? code} ${stderr}`);
    }
  }

  async #close(slot: WorkerSlot): Promise<void> {
    const timer = setTimeout(() => this.#giveUp(slot), CLOSE_MS_MAX);
    await slot.process.ready;
    if (slot.fate === "runs") {
      slot.fate = "closes";
      slot.process.signal("SIGTERM");
    }
    await slot.process.ended;
    clearTimeout(timer);
  }

  #giveUp(slot: WorkerSlot): void {
    const { process } = slot.process.plan;
    this.#options.blame("close", `process ${process} had not closed after ${CLOSE_MS_MAX} ms`);
    slot.fate = "killed";
    this.#record(slot, "crash", "did not close");
    slot.process.signal("SIGKILL");
  }

  #hear(index: number, report: WorkerReport): void {
    if (report.kind === "problem") this.#options.blame(report.rule, report.message);
    if (report.kind === "problem" && report.rule === "hang") void this.kill(index);
    if (report.kind !== "ticket") return;
    // To the neighbours in turn, so that some of them go to the process they come from.
    this.#ticketCount += 1;
    const { ticket } = report;
    this.#send((index + this.#ticketCount) % this.size, { kind: "ticket", ticket });
  }

  #send(index: number, order: WorkerOrder): void {
    this.#at(index).process.send(order);
  }

  #at(index: number): WorkerSlot {
    const slot = this.#slots[index];
    if (slot === undefined) throw new RangeError(`there is no worker ${index}`);
    return slot;
  }

  #record(slot: WorkerSlot, operation: "crash" | "pause" | "resume", detail?: string): void {
    const { process } = slot.process.plan;
    const who = { process, client: "", hold: "", name: "", phase: "ok" } as const;
    this.#options.recorder.record({
      ...who,
      operation,
      ...(detail === undefined ? {} : { detail }),
    });
  }
}
