import { type ChildProcess, spawn } from "node:child_process";
import type { Writable } from "node:stream";
import { systemClock, type Timer } from "@holdfast/core";
import { missingProgram } from "./missing-program.ts";

/** A command's exit code, or the signal that ended it. */
export type ExitStatus = { readonly code: number } | { readonly signal: NodeJS.Signals };

/**
 * A shell script that waits for a line on `fd` and then execs the command, so that the watchdog has
 * the PID before the command starts. It exits if the pipe closes first. `$1` is the message to print
 * if the program is not found.
 */
function gateScript(fd: number, ignoresHangup: boolean): string {
  return `${ignoresHangup ? "trap '' HUP" : ""}
read -r go <&${fd} || exit 75
[ -z "$1" ] || command -v "$2" >/dev/null || { printf %s "$1" >&2; exit 127; }
shift; exec "$@" ${fd}<&-`;
}

/** POSIX shells can redirect only descriptors 0 to 9. */
const GATE_FD_MAX = 9;

/** The parameters for spawning a command. */
export interface CommandStart {
  readonly command: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** Descriptors above stderr that the command inherits. */
  readonly descriptors: readonly number[];
  readonly ignoresHangup: boolean;
}

/**
 * The user's command. It inherits stdio and starts when `begin` is called. Without a terminal it gets
 * its own process group, so that signals reach its descendants. With a terminal it stays in the
 * foreground group, so that it can read input.
 */
export class GuardedCommand {
  readonly isInteractive: boolean = process.stdin.isTTY === true;
  readonly ended: Promise<ExitStatus>;
  readonly #child: ChildProcess;
  readonly #gate: Writable;
  #killTimer: Timer | undefined;

  constructor({ command, env, descriptors, ignoresHangup }: CommandStart) {
    const missing = missingProgram(command, env) ?? "";
    let gateFd = 3;
    while (gateFd < GATE_FD_MAX && descriptors.includes(gateFd)) gateFd += 1;
    const stdio = Array.from({ length: Math.max(gateFd, ...descriptors) + 1 }, (_, fd) => {
      if (fd === gateFd) return "pipe";
      return fd <= 2 || descriptors.includes(fd) ? fd : "ignore";
    });
    const gate = gateScript(gateFd, ignoresHangup);
    this.#child = spawn("/bin/sh", ["-c", gate, "holdfast", missing, ...command], {
      env,
      stdio,
      detached: !this.isInteractive,
    });
    this.#gate = this.#child.stdio[gateFd] as Writable;
    // The write fails if the shell has already exited, which `ended` reports.
    this.#gate.on("error", () => {});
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
    return pid === undefined || this.isInteractive ? pid : -pid;
  }

  get isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null;
  }

  begin(): void {
    this.#gate.end("go\n");
  }

  /** Signals the command, and its process group if it has one. */
  send(signal: NodeJS.Signals): void {
    this.#kill(this.target, signal);
  }

  /** Signals the command, but none of its descendants. */
  sendToLeader(signal: NodeJS.Signals): void {
    this.#kill(this.#child.pid, signal);
  }

  #kill(target: number | undefined, signal: NodeJS.Signals): void {
    if (target === undefined || !this.isRunning) return;
    try {
      process.kill(target, signal);
    } catch {
      // The command has just exited, which `ended` reports.
    }
  }

  /** Sends SIGKILL after the grace period. Later calls do not restart the timer. */
  killAfter(graceMs: number): void {
    if (!this.isRunning) return;
    this.#killTimer ??= systemClock.setTimer(graceMs, () => this.send("SIGKILL"));
  }
}
