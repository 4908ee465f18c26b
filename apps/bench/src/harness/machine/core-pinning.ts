import { spawnSync } from "node:child_process";

/** A program and its arguments. */
export interface Command {
  readonly program: string;
  readonly args: readonly string[];
}

/**
 * Pins the clients and servers of a measurement to one core. On a busy machine, unpinned results vary severalfold
 * between runs. Sharing a core reduces that to about 10%, because a round trip then depends on the work at both ends
 * rather than on scheduling.
 */
export class CorePinning {
  /** Undefined if `taskset` is missing or fails, in which case nothing is pinned. */
  readonly core: number | undefined;
  #allowed: string | undefined;

  constructor(core: number | undefined) {
    this.core = core;
  }

  /** Selects the last core that this process may use, and leaves the others for reporting. */
  static find(): CorePinning {
    const allowed = taskset("-cp", String(process.pid));
    const last = /(\d+)\s*$/.exec(allowed ?? "")?.[1];
    return new CorePinning(last === undefined ? undefined : Number(last));
  }

  /** Returns the command that runs the current Node.js executable on the core. */
  nodeCommand(...args: readonly string[]): Command {
    if (this.core === undefined) return { program: process.execPath, args };
    return { program: "taskset", args: ["-c", String(this.core), process.execPath, ...args] };
  }

  /** Moves all threads of a running process to the core. Returns false on failure. */
  pin(pid: number | undefined): boolean {
    if (this.core === undefined || pid === undefined) return false;
    return taskset("-acp", String(this.core), String(pid)) !== undefined;
  }

  /** Lets a pinned process use the same cores as this process again. */
  unpin(pid: number | undefined): void {
    if (this.core === undefined || pid === undefined) return;
    this.#allowed ??= /: (\S+)/.exec(taskset("-cp", String(process.pid)) ?? "")?.[1];
    if (this.#allowed !== undefined) taskset("-acp", this.#allowed, String(pid));
  }

  /** Moves a process to the first allowed core, so that it does not compete with the measured processes. */
  pinElsewhere(pid: number | undefined): void {
    const first = /: (\d+)/.exec(taskset("-cp", String(process.pid)) ?? "")?.[1];
    if (first !== undefined && pid !== undefined) taskset("-acp", first, String(pid));
  }
}

function taskset(...args: readonly string[]): string | undefined {
  const { status, stdout } = spawnSync("taskset", args, { encoding: "utf8" });
  return status === 0 ? stdout : undefined;
}
