import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";

/** A program under test, running in its own process group. */
export class ProgramProcess {
  readonly child: ChildProcess;
  /** The output so far. */
  stdout = "";
  stderr = "";
  readonly #ended: Promise<unknown>;

  /** Runs the module `file` with Node.js. `env` overrides variables of this process. */
  constructor(file: string, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
    this.child = spawn(process.execPath, [file, ...args], {
      // With CI set, colors would be enabled even on a pipe.
      env: { ...process.env, NO_COLOR: "1", ...env },
      stdio: ["ignore", "pipe", "pipe"],
      detached: process.platform !== "win32",
    });
    this.child.stdout?.on("data", (bytes: Buffer) => {
      this.stdout += bytes.toString();
    });
    this.child.stderr?.on("data", (bytes: Buffer) => {
      this.stderr += bytes.toString();
    });
    this.#ended = once(this.child, "close");
  }

  /** Signals the whole process group, as a terminal does for Ctrl-C. */
  signalGroup(signal: NodeJS.Signals): void {
    const { pid } = this.child;
    // Windows has no process groups.
    if (pid !== undefined) process.kill(process.platform === "win32" ? pid : -pid, signal);
  }

  /** Waits for the process to exit and returns its exit code. */
  async exitCode(): Promise<number | null> {
    await this.#ended;
    return this.child.exitCode;
  }
}
