import { setMaxListeners } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { RandomStream } from "@holdfast/command-line/random-stream";
import type { Recorder } from "@holdfast/history";
import type { ResourceClient } from "../resource/resource-client.ts";
import type { HoldIds, TrackedHolding } from "./tracked-holding.ts";
import type { Ticket } from "./worker-message.ts";
import type { WorkerPlan } from "./worker-plan.ts";

interface HostParts {
  readonly plan: WorkerPlan;
  readonly recorder: Recorder;
  readonly resource: ResourceClient;
  readonly random: RandomStream;
  /** Sends a detached lock to another process. */
  readonly sendTicket: (ticket: Ticket) => void;
  /** Reports a violation to the parent process. */
  readonly reportProblem: (rule: string, error: unknown) => void;
}

/** The state shared by all callers in a worker process. */
export class WorkerHost {
  readonly plan: WorkerPlan;
  readonly recorder: Recorder;
  readonly resource: ResourceClient;
  readonly random: RandomStream;
  readonly sendTicket: (ticket: Ticket) => void;
  readonly reportProblem: (rule: string, error: unknown) => void;
  /** Detached locks that are waiting to be adopted by this process. */
  readonly tickets: Ticket[] = [];
  /** The locks that this process holds. */
  readonly open: Set<TrackedHolding> = new Set();
  /** The controllers of pending acquires that can be aborted. */
  readonly pending: Set<AbortController> = new Set();
  /**
   * In calm periods, callers avoid operations with uncertain outcomes so that the checkers can determine when a lock is free.
   */
  isCalm = false;
  /** While true, callers start no new acquires. */
  isIdle = false;
  /** While true, the process kills itself as soon as it acquires a lock. */
  diesOnGrant = false;
  readonly #closing = new AbortController();
  #holdCount = 0;

  constructor({ plan, recorder, resource, random, sendTicket, reportProblem }: HostParts) {
    this.plan = plan;
    this.recorder = recorder;
    this.resource = resource;
    this.random = random;
    this.sendTicket = sendTicket;
    this.reportProblem = reportProblem;
    setMaxListeners(0, this.#closing.signal);
  }

  get isClosing(): boolean {
    return this.#closing.signal.aborted;
  }

  /** Interrupts all sleeps and stops callers from starting new acquires. */
  startClosing(): void {
    this.#closing.abort();
  }

  async sleep(ms: number): Promise<void> {
    // Closing ends the sleep early without an error.
    await sleep(ms, undefined, { signal: this.#closing.signal }).catch(() => undefined);
  }

  /** Allocates the history identifiers for a new acquisition. */
  hold(name: string, client: string): HoldIds {
    this.#holdCount += 1;
    const { process } = this.plan;
    return { process, client, hold: `${process}/${this.#holdCount}`, name };
  }

  /** Records a crash and kills this process. Its locks remain held until the backend frees them. */
  die(): void {
    const who = {
      process: this.plan.process,
      client: "",
      hold: "",
      name: "",
      phase: "ok",
    } as const;
    this.recorder.record({ ...who, operation: "crash", detail: "SIGKILL, as a holder" });
    process.kill(process.pid, "SIGKILL");
  }

  abortPending(): void {
    for (const controller of this.pending)
      controller.abort(new Error("aborted by an injected fault"));
  }
}
