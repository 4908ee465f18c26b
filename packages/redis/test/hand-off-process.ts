import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";

const PROGRAM = fileURLToPath(new URL("hand-off-child.mjs", import.meta.url));

/** A response from a client in the child process. */
export interface Told {
  readonly token?: string;
  readonly outcome?: string;
  readonly isAborted?: boolean;
  /** The code that `assertValid` threw. */
  readonly assertValid?: string;
}

/** Options for a client in the child process. */
export interface UserOptions {
  readonly name: string;
  readonly url: string;
  readonly driver: "ioredis" | "redis";
  readonly ttlMs: number;
  /** The file in which the client records its history. */
  readonly file: string;
}

export type Requested = "acquire" | "release" | "check" | "close";

interface Pending {
  readonly resolve: (told: Told) => void;
  readonly reject: (error: Error) => void;
}

const running = new Set<ChildProcess>();
/** A paused child cannot detect that its parent has exited. */
process.once("exit", () => {
  for (const each of running) each.kill("SIGKILL");
});

/** A child process whose lock clients execute commands from the test. */
export class HandOffProcess {
  readonly #process: ChildProcess;
  readonly #pending = new Map<number, Pending>();
  #number = 0;

  private constructor(process: ChildProcess) {
    this.#process = process;
    running.add(process);
    process.on("message", (message: { number: number; told?: Told; error?: string }) => {
      const pending = this.#pending.get(message.number);
      this.#pending.delete(message.number);
      if (message.told !== undefined) pending?.resolve(message.told);
      else pending?.reject(new Error(message.error));
    });
    process.on("exit", () => {
      running.delete(process);
      for (const { reject } of this.#pending.values()) reject(new Error("the process ended"));
      this.#pending.clear();
    });
  }

  /** Resolves when the child is ready. `env` extends the current environment. */
  static async start(env: Readonly<Record<string, string>>): Promise<HandOffProcess> {
    const forked = fork(PROGRAM, [], {
      env: { ...process.env, ...env },
      execArgv: ["--unhandled-rejections=strict"],
      stdio: ["ignore", "ignore", "inherit", "ipc"],
    });
    const started = new HandOffProcess(forked);
    await started.#response(0);
    return started;
  }

  async open(user: string, options: UserOptions): Promise<void> {
    await this.#send({ user, command: "open", options });
  }

  /** Sends a command. Rejects with the error code as the message, or when the child exits. */
  ask(user: string, command: Requested): Promise<Told> {
    return this.#send({ user, command });
  }

  signal(name: "SIGSTOP" | "SIGCONT" | "SIGKILL"): void {
    this.#process.kill(name);
  }

  /** Kills the child and waits for it to exit. */
  async kill(): Promise<void> {
    if (this.#process.exitCode !== null || this.#process.signalCode !== null) return;
    const exit = once(this.#process, "exit");
    this.#process.kill("SIGKILL");
    await exit;
  }

  #send(request: object): Promise<Told> {
    this.#number += 1;
    const response = this.#response(this.#number);
    this.#process.send({ number: this.#number, ...request });
    return response;
  }

  #response(number: number): Promise<Told> {
    return new Promise((resolve, reject) => this.#pending.set(number, { resolve, reject }));
  }
}
