import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";

/** One name on one backend. */
export interface LockPlace {
  readonly url: string;
  readonly name: string;
}

/** One holding of a lock, by the clock that all processes of a machine share. */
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

/** Carried from one version to the other as it is. */
interface Ticket {
  readonly name: string;
}

interface State {
  readonly held: boolean;
  readonly fencingToken?: bigint;
  readonly description?: string;
}

/** Where a configuration is looked for, and which of its backends is wanted. */
interface ConfigurationPlace {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  readonly backend?: string | undefined;
}

/** Which backend a configuration is, what that can do, and the options for `createLocks`. */
interface Configured {
  readonly name: string;
  readonly provider: string;
  readonly capabilities: object;
  readonly options: object;
}

/** What a participant can be asked for. Those that take a lock answer with its fencing token. */
export interface Calls {
  acquire(asked: AcquirePlace): bigint;
  tryAcquire(asked: AcquirePlace): bigint | undefined;
  renew(asked: LockPlace): number;
  release(asked: LockPlace): string;
  detach(asked: LockPlace): Ticket;
  adopt(asked: { readonly url: string; readonly ticket: Ticket }): bigint;
  inspect(asked: LockPlace): State;
  breakLock(asked: LockPlace): boolean;
  /** Takes the lock and gives it back, over and over, until `endTurns`. */
  beginTurns(asked: AcquirePlace & { readonly callerCount?: number }): void;
  turns(asked: LockPlace): readonly Turn[];
  endTurns(asked: LockPlace): readonly Turn[];
  beginTransaction(asked: LockPlace): void;
  commit(asked: LockPlace): void;
  /** Stores the token switch of the bridge at `url`, and returns the amount to add to `fenceBase`. */
  switchTokens(asked: { readonly url: string }): bigint;
  configure(asked: ConfigurationPlace): Configured;
}

interface Answer {
  readonly id: number;
  readonly answer?: unknown;
  readonly error?: { readonly message: string; readonly code?: string };
}

const PROGRAM = fileURLToPath(new URL("participant-program.mjs", import.meta.url));

/** A process that uses the Holdfast of one installation, for any number of locks on any backend. */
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
        settle({ id, error: { message: "the process has ended" } });
    });
  }

  /** Rejects with the message and the code of the error that the process got. */
  async ask<Call extends keyof Calls>(
    call: Call,
    asked: Parameters<Calls[Call]>[0],
  ): Promise<ReturnType<Calls[Call]>> {
    if (!this.#process.connected) throw new Error("the process has ended");
    this.#count += 1;
    const id = this.#count;
    const { answer, error } = await new Promise<Answer>((resolve) => {
      this.#waiting.set(id, resolve);
      this.#process.send({ id, call, asked });
    });
    this.#waiting.delete(id);
    if (error !== undefined) throw Object.assign(new Error(error.message), { code: error.code });
    return answer as ReturnType<Calls[Call]>;
  }

  /** As the system does: nothing is given back. */
  async kill(): Promise<void> {
    this.#process.kill("SIGKILL");
    await this.#ended;
  }

  /** Gives back what it holds, and ends. */
  async close(): Promise<void> {
    if (this.#process.connected) this.#process.disconnect();
    await this.#ended;
  }
}
