import { type ChildProcess, execFileSync, fork } from "node:child_process";
import { once } from "node:events";
import path from "node:path";
import { findServer } from "@holdfast/test-servers";
import { type BackendOptions, connectLocks } from "../../src/index.ts";

/** One lock call. `factory` names an adapter's function, which then receives `config` instead of `connectLocks`. */
export interface Attempt {
  readonly config: BackendOptions;
  readonly factory?: string;
}

/** The oldest supported version and the newest release. */
const MAJOR_VERSIONS = [20, 26];

/** Runs attempts in a process of one Node.js version, so that a crash fails only the attempt that caused it. */
export class Runtime {
  readonly name: string;
  /** Undefined if this version could not be installed. */
  readonly program: string | undefined;
  #child: ChildProcess | undefined;

  constructor(name: string, program: string | undefined) {
    this.name = name;
    this.program = program;
  }

  /** Resolves with `CODE: message`, or with undefined if the lock was taken. `env` applies until `stop`. */
  async errorOf(attempt: Attempt, env: object = {}): Promise<string | undefined> {
    if (!this.#child?.connected) {
      this.#child = fork(path.join(import.meta.dirname, "attempt-program.mjs"), {
        cwd: import.meta.dirname,
        env: { ...process.env, AWS_EC2_METADATA_DISABLED: "true", ...env },
        execPath: this.program ?? process.execPath,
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

async function runtimeOf(major: number): Promise<Runtime> {
  const accepts = (program: string): boolean =>
    execFileSync(program, ["--version"], { encoding: "utf8" }).startsWith(`v${major}.`);
  const kind = {
    name: `node${major}`,
    binary: "node",
    accepts,
    condaPackages: [`nodejs=${major}`],
  };
  const found = await findServer(kind, { install: true });
  return new Runtime(`Node.js ${major}`, found.available ? found.detail : undefined);
}

/** Several test files start at once, and none may run a version that another is still installing. */
async function findRuntimes(): Promise<readonly Runtime[]> {
  await using locks = await connectLocks("file:", { env: {} });
  const options = { ttlMs: 120_000, waitMs: Number.POSITIVE_INFINITY };
  return await locks.using(
    "install-node",
    () => Promise.all(MAJOR_VERSIONS.map(runtimeOf)),
    options,
  );
}

export const RUNTIMES: readonly Runtime[] = await findRuntimes();
