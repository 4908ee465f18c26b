import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import type { BackendOptions } from "../../src/index.ts";

/** One lock call. `factory` names an adapter's function, which then receives `config` instead of `connectLocks`. */
export interface Attempt {
  readonly config: BackendOptions;
  readonly factory?: string;
}

/** Runs attempts in a child process, so that a crash fails only the attempt that caused it. */
export class Runtime {
  #child: ChildProcess | undefined;

  /** Resolves with `CODE: message`, or with undefined if the lock was taken. `env` applies until `stop`. */
  async errorOf(attempt: Attempt, env: object = {}): Promise<string | undefined> {
    if (!this.#child?.connected) {
      this.#child = fork(path.join(import.meta.dirname, "attempt-program.mjs"), {
        cwd: import.meta.dirname,
        env: { ...process.env, AWS_EC2_METADATA_DISABLED: "true", ...env },
        execArgv: ["--no-warnings"],
      });
    }
    const child = this.#child;
    return await new Promise((resolve) => {
      const onExit = (): void => resolve("the process crashed");
      child.once("exit", onExit).once("message", (reply) => {
        child.off("exit", onExit);
        resolve(Object(reply).error);
      });
      child.send(attempt);
    });
  }

  async stop(): Promise<void> {
    if (this.#child?.kill()) await once(this.#child, "exit");
  }
}
