import assert from "node:assert/strict";
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import type { CaseContext } from "../case-context.ts";
import type { CaseHistory } from "../case-history.ts";
import { eventually, settlesWithin } from "../waits.ts";
import type { ChildAnswer, ChildCommand, ChildLease, ChildRequest } from "./child-command.ts";

const START_BOUND_MS = 15_000;
const ANSWER_BOUND_MS = 40_000;
const END_BOUND_MS = 10_000;

/** Always the compiled program, which users run, although this package's own tests import the sources. */
const PROGRAM = new URL(
  import.meta.url.endsWith(".ts") ? "../../dist/processes/child.js" : "./child.js",
  import.meta.url,
);

interface Pending {
  readonly resolve: (lease: ChildLease) => void;
  readonly reject: (error: Error) => void;
}

/** A child process with its own client of the backend. It is killed when the case ends. */
export class LockProcess {
  static #lastStart: Promise<unknown> = Promise.resolve();
  readonly #process: ChildProcess;
  readonly #history: CaseHistory;
  readonly #pending = new Map<number, Pending>();
  #number = 0;

  private constructor(process: ChildProcess, history: CaseHistory) {
    this.#process = process;
    this.#history = history;
    process.on("message", (answer: ChildAnswer) => this.#answered(answer));
    process.on("exit", () => this.#ended());
  }

  /** Starts a child process, and resolves once the child has opened its client. */
  static start(
    context: CaseContext,
    { wallOffsetMs = 0 }: { readonly wallOffsetMs?: number } = {},
  ): Promise<LockProcess> {
    // Children start in turn, because loading a driver can take seconds of CPU time.
    const started = LockProcess.#lastStart.then(() => LockProcess.#start(context, wallOffsetMs));
    LockProcess.#lastStart = started.catch(() => undefined);
    return started;
  }

  static async #start(context: CaseContext, wallOffsetMs: number): Promise<LockProcess> {
    const { harness, history } = context;
    const { child } = harness;
    assert.ok(child !== undefined);
    const env = { ...process.env, ...child.env, ...(await history.childEnv()) };
    const forked = fork(fileURLToPath(PROGRAM), [], {
      env: {
        ...env,
        HOLDFAST_CONFORMANCE_MODULE: child.module,
        HOLDFAST_CONFORMANCE_WALL_OFFSET_MS: String(wallOffsetMs),
      },
      execArgv: ["--unhandled-rejections=strict"],
      stdio: ["ignore", "ignore", "inherit", "ipc"],
    });
    const started = new LockProcess(forked, history);
    context.defer(() => started.#end());
    await settlesWithin(START_BOUND_MS, "the child's start", started.#wait(0));
    return started;
  }

  /** Sends a command. If the command fails, rejects with the child's error code as the message. */
  ask(command: ChildCommand): Promise<ChildLease> {
    this.#number += 1;
    const request: ChildRequest = { number: this.#number, command };
    const answer = this.#wait(this.#number);
    this.#process.send(request);
    const settled = settlesWithin(ANSWER_BOUND_MS, `the child's response to ${command.do}`, answer);
    // If the case fails first, nothing awaits this promise.
    settled.catch(() => undefined);
    return settled;
  }

  /** Pauses the process with SIGSTOP. */
  stop(): void {
    this.#note("pause");
    assert.ok(this.#process.kill("SIGSTOP"));
  }

  /** Resumes the process with SIGCONT. */
  resume(): void {
    this.#note("resume");
    assert.ok(this.#process.kill("SIGCONT"));
  }

  /** Kills the process with SIGKILL, and resolves once it has exited. */
  async kill(): Promise<void> {
    this.#note("crash");
    this.#process.kill("SIGKILL");
    await this.#exited();
  }

  /** Sends SIGTERM, and resolves with the exit code. */
  async terminate(): Promise<number | null> {
    this.#process.kill("SIGTERM");
    await this.#exited();
    return this.#process.exitCode;
  }

  #note(operation: "pause" | "resume" | "crash"): void {
    this.#history.happened(`child-${this.#process.pid}`, operation);
  }

  #isRunning(): boolean {
    return this.#process.exitCode === null && this.#process.signalCode === null;
  }

  async #exited(): Promise<void> {
    if (!this.#isRunning()) return;
    await settlesWithin(END_BOUND_MS, "the child's exit", once(this.#process, "exit"));
  }

  async #end(): Promise<void> {
    if (this.#isRunning()) await this.kill();
    await eventually(END_BOUND_MS, "the child's exit", () => !this.#isRunning());
  }

  #wait(number: number): Promise<ChildLease> {
    return new Promise((resolve, reject) => this.#pending.set(number, { resolve, reject }));
  }

  #answered(answer: ChildAnswer): void {
    const pending = this.#pending.get(answer.number);
    this.#pending.delete(answer.number);
    if ("error" in answer) pending?.reject(new Error(answer.error));
    else pending?.resolve(answer.lease);
  }

  #ended(): void {
    for (const { reject } of this.#pending.values()) reject(new Error("the child ended"));
    this.#pending.clear();
  }
}
