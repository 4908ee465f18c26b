import { type ChildProcess, type SpawnOptions, spawn } from "node:child_process";
import { closeSync, constants, openSync } from "node:fs";
import { isatty } from "node:tty";
import { systemClock, type Timer } from "@holdfast/core";
import { missingProgram } from "./missing-program.ts";

/** A command's exit code, or the signal that ended it. */
export type ExitStatus = { readonly code: number } | { readonly signal: NodeJS.Signals };

/** Executes the command that follows `$1`, which is the message to print if the program is not found. */
const EXEC_SCRIPT = `[ -z "$1" ] || command -v "$2" >/dev/null || { printf %s "$1" >&2; exit 127; }
shift; exec "$@"`;

/** The parameters for spawning a command. */
export interface CommandStart {
  readonly command: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** Descriptors above stderr that the command inherits. */
  readonly descriptors: readonly number[];
  readonly ignoresHangup: boolean;
  /** See {@link keepsTerminal}. */
  readonly sharesGroup: boolean;
}

/**
 * True if the command must stay in this process's group to use the terminal. Node.js can create a process group only
 * together with a session, which has no terminal.
 */
export function keepsTerminal(ignoresHangup: boolean): boolean {
  // A hangup reaches the whole group, and would end a command that resets SIGHUP, as Node.js does.
  if (ignoresHangup) return isatty(0);
  try {
    closeSync(openSync("/dev/tty", constants.O_RDONLY | constants.O_NONBLOCK));
    return true;
  } catch {
    return isatty(0);
  }
}

/** The user's command. Without a terminal it gets its own process group, which identifies its descendants. */
export class GuardedCommand {
  readonly ended: Promise<ExitStatus>;
  readonly #child: ChildProcess;
  readonly #sharesGroup: boolean;
  #killTimer: Timer | undefined;

  constructor(start: CommandStart) {
    const { env, descriptors, ignoresHangup, sharesGroup } = start;
    const stdio = Array.from({ length: Math.max(2, ...descriptors) + 1 }, (_, fd) =>
      fd <= 2 || descriptors.includes(fd) ? fd : "ignore",
    );
    const options = { env, stdio, detached: !sharesGroup };
    this.#sharesGroup = sharesGroup;
    this.#child =
      (ignoresHangup ? undefined : spawnDirectly(start, options)) ?? spawnInShell(start, options);
    this.ended = new Promise((resolve, reject) => {
      this.#child.once("error", reject);
      this.#child.once("exit", (code, signal) => {
        this.#killTimer?.cancel();
        resolve(signal === null ? { code: code ?? 0 } : { signal });
      });
    });
  }

  /** The argument for `kill`: a PID, or a negated process group ID. Undefined if spawning failed. */
  get target(): number | undefined {
    const { pid } = this.#child;
    return pid === undefined || this.#sharesGroup ? pid : -pid;
  }

  /** True if the command has its own process group, which it may have created itself, as timeout(1) does. */
  get leadsGroup(): boolean {
    const { pid } = this.#child;
    return pid !== undefined && this.#kill(-pid, 0);
  }

  get isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null;
  }

  /** Signals the command, and its process group if it was started in one. */
  send(signal: NodeJS.Signals): void {
    this.#kill(this.target, signal);
  }

  /** Signals the command, but none of its descendants. */
  sendToLeader(signal: NodeJS.Signals): void {
    this.#kill(this.#child.pid, signal);
  }

  #kill(target: number | undefined, signal: NodeJS.Signals | 0): boolean {
    if (target === undefined || !this.isRunning) return false;
    try {
      return process.kill(target, signal);
    } catch {
      // There is no such group, or the command has just exited, which `ended` reports.
      return false;
    }
  }

  /** Sends SIGKILL after a delay. Later calls do not restart the timer. */
  killAfter(delayMs: number): void {
    if (!this.isRunning) return;
    this.#killTimer ??= systemClock.setTimer(delayMs, () => this.send("SIGKILL"));
  }
}

/** Returns undefined if the program cannot be executed. */
function spawnDirectly({ command }: CommandStart, options: SpawnOptions): ChildProcess | undefined {
  const [program = "", ...args] = command;
  try {
    const child = spawn(program, args, options);
    if (child.pid !== undefined) return child;
    child.once("error", () => {});
  } catch {
    // Node.js throws some errors and emits others. The shell reports either kind.
  }
  return undefined;
}

/**
 * A shell can ignore SIGHUP, runs a script without `#!` on every system, and reports why a program cannot be executed.
 * It is not the default, because it changes the environment: dash drops names such as `a.b`.
 */
function spawnInShell(start: CommandStart, options: SpawnOptions): ChildProcess {
  const { command, env, ignoresHangup } = start;
  const script = ignoresHangup ? `trap '' HUP\n${EXEC_SCRIPT}` : EXEC_SCRIPT;
  const missing = missingProgram(command, env) ?? "";
  return spawn("/bin/sh", ["-c", script, "holdfast", missing, ...command], options);
}
