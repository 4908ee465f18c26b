import { type ChildProcess, spawn } from "node:child_process";
import { exitCodeOfSignal } from "../exit-code.ts";

/** The trap avoids a core dump. */
const SCRIPT = `trap 'exit ${exitCodeOfSignal("SIGQUIT")}' QUIT; read -r line; exit 0`;

/**
 * Distinguishes a signal to this process's group, such as Ctrl-C, from a signal to this process alone. Node.js does not
 * report a signal's sender, so an idle shell waits in the group: only a signal to the group ends it.
 */
export class GroupSignals implements Disposable {
  #idle = startIdleShell();

  /** Resolves with true if the signal that this process has just received was sent to its whole group. */
  async includes(signal: NodeJS.Signals): Promise<boolean> {
    const { shell, exitCode } = this.#idle;
    this.#idle = startIdleShell();
    // A pending signal ends the shell before it can read the end of its input.
    shell.stdin?.destroy();
    return (await exitCode) === exitCodeOfSignal(signal);
  }

  [Symbol.dispose](): void {
    this.#idle.shell.stdin?.destroy();
  }
}

function startIdleShell(): { readonly shell: ChildProcess; readonly exitCode: Promise<unknown> } {
  const shell = spawn("/bin/sh", ["-c", SCRIPT], {
    cwd: "/",
    env: {},
    stdio: ["pipe", "ignore", "ignore"],
  });
  const exitCode = new Promise((resolve) => {
    shell.once("exit", (code, signal) => resolve(signal ? exitCodeOfSignal(signal) : code));
    shell.once("error", resolve);
  });
  return { shell, exitCode };
}
