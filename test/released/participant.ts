import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";

/** One name on one backend. */
export interface LockPlace {
  readonly url: string;
  readonly name: string;
}

/** One period of holding a lock, timed by the monotonic clock that all local processes share. */
export interface Turn {
  readonly fencingToken: bigint;
  readonly enteredNs: bigint;
  readonly leftNs: bigint;
}

interface AcquirePlace extends LockPlace {
  readonly ttlMs?: number;
  readonly waitMs?: number;
  readonly description?: string;
  readonly shared?: boolean;
  readonly atMost?: number;
  readonly units?: number;
  readonly minHoldMs?: number;
}

interface OwnerPlace extends LockPlace {
  readonly owner: string;
}

/** Passed unchanged from one version to the other. */
interface Ticket {
  readonly name: string;
}

interface State {
  readonly held: boolean;
  readonly fencingToken?: bigint;
  readonly description?: string;
}

/** Where to load a configuration from, and which of its backends to open. */
interface ConfigurationPlace {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  readonly backend?: string | undefined;
}

/** A configuration's backend, its capabilities, and the options for `createLocks`. */
interface Configured {
  readonly name: string;
  readonly provider: string;
  readonly capabilities: object;
  readonly options: object;
}

/** The calls that a participant supports. Calls that acquire a lock return its fencing token. */
export interface Calls {
  acquire(input: AcquirePlace): bigint;
  tryAcquire(input: AcquirePlace): bigint | undefined;
  renew(input: LockPlace): number;
  release(input: LockPlace): string;
  detach(input: LockPlace): Ticket;
  adopt(input: { readonly url: string; readonly ticket: Ticket }): bigint;
  tryAcquireOwned(input: OwnerPlace & { readonly ttlMs: number }): bigint | undefined;
  extendOwned(input: OwnerPlace & { readonly ttlMs: number }): bigint;
  releaseOwned(input: OwnerPlace): string;
  inspect(input: LockPlace): State;
  breakLock(input: LockPlace): boolean;
  /** Acquires and releases the lock in a loop until `endTurns`. */
  beginTurns(input: AcquirePlace & { readonly callerCount?: number }): void;
  turns(input: LockPlace): readonly Turn[];
  endTurns(input: LockPlace): readonly Turn[];
  beginTransaction(input: LockPlace): void;
  commit(input: LockPlace): void;
  /** Stores the token switch of the bridge at `url`, and returns the amount to add to `fenceBase`. */
  switchTokens(input: { readonly url: string }): bigint;
  configure(input: ConfigurationPlace): Configured;
}

interface Answer {
  readonly id: number;
  readonly answer?: unknown;
  readonly error?: { readonly message: string; readonly code?: string };
}

const PROGRAM = fileURLToPath(new URL("participant-program.mjs", import.meta.url));

/** A child process that runs one installed version of Holdfast. */
export class Participant {
  readonly #process: ChildProcess;
  readonly #waiting = new Map<number, (answer: Answer) => void>();
  readonly #ended: Promise<unknown>;
  #count = 0;

  constructor(folder: string) {
    this.#process = fork(PROGRAM, [folder], {
      serialization: "advanced",
      env: { ...process.env, NODE_NO_WARNINGS: "1" },
      execArgv: ["--unhandled-rejections=strict"],
    });
    this.#ended = once(this.#process, "exit");
    this.#process.on("message", (answer: Answer) => this.#waiting.get(answer.id)?.(answer));
    this.#process.on("exit", () => {
      for (const [id, settle] of this.#waiting)
        settle({ id, error: { message: "the process has exited" } });
    });
  }

  /** Rejects with the message and code of the error thrown in the child process. */
  async ask<Call extends keyof Calls>(
    call: Call,
    input: Parameters<Calls[Call]>[0],
  ): Promise<ReturnType<Calls[Call]>> {
    if (!this.#process.connected) throw new Error("the process has exited");
    this.#count += 1;
    const id = this.#count;
    const { answer, error } = await new Promise<Answer>((resolve) => {
      this.#waiting.set(id, resolve);
      this.#process.send({ id, call, input });
    });
    this.#waiting.delete(id);
    if (error !== undefined) throw Object.assign(new Error(error.message), { code: error.code });
    return answer as ReturnType<Calls[Call]>;
  }

  /** Kills the process without releasing its locks. */
  async kill(): Promise<void> {
    this.#process.kill("SIGKILL");
    await this.#ended;
  }

  /** Releases the process's locks and waits for it to exit. */
  async close(): Promise<void> {
    if (this.#process.connected) this.#process.disconnect();
    await this.#ended;
  }
}
