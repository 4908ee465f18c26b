import { type ChildProcess, spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";

/** Returns `pid` and its descendants, breadth first. Returns only `pid` if the system cannot list children. */
export function processTree(pid: number): readonly number[] {
  const found = [pid];
  // The loop also visits the entries that it appends.
  for (const one of found) found.push(...childrenOf(one));
  return found;
}

export function descendantsOf({ pid }: ChildProcess): readonly number[] {
  return pid === undefined ? [] : processTree(pid).slice(1);
}

/** Signals a process and its descendants, and returns the descendants' pids. */
export function signalTree(root: ChildProcess, signal: NodeJS.Signals): readonly number[] {
  const descendants = descendantsOf(root);
  root.kill(signal);
  for (const pid of descendants) signalIfRunning(pid, signal);
  return descendants;
}

/** Kills the descendants of `root`, sends `signal` to `root`, and resumes `root` in case it is paused. Returns the descendants' pids. */
export function killDescendantsAndSignal(
  root: ChildProcess,
  signal: NodeJS.Signals,
): readonly number[] {
  const descendants = descendantsOf(root);
  for (const pid of descendants) signalIfRunning(pid, "SIGKILL");
  root.kill(signal);
  root.kill("SIGCONT");
  return descendants;
}

/** Whether the process exists and is not a zombie. */
export function isRunning(pid: number): boolean {
  const state = stateOf(pid);
  return state !== undefined && state !== "Z";
}

/** Whether the process is stopped or has exited. Also true if the system does not report process states. */
export function isPaused(pid: number | undefined): boolean {
  const state = pid === undefined ? undefined : stateOf(pid);
  return state === undefined || state === "T" || state === "Z";
}

function childrenOf(pid: number): readonly number[] {
  if (process.platform === "darwin") return outputFields("pgrep", "-P", String(pid)).map(Number);
  try {
    return readdirSync(`/proc/${pid}/task`).flatMap((thread) =>
      readFileSync(`/proc/${pid}/task/${thread}/children`, "utf8")
        .split(" ")
        .filter((text) => text.trim() !== "")
        .map(Number),
    );
  } catch {
    return [];
  }
}

function stateOf(pid: number): string | undefined {
  if (process.platform === "darwin")
    return outputFields("ps", "-o", "stat=", "-p", String(pid))[0]?.[0];
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    // The state follows the program name, which is in parentheses and may contain any character.
    return stat[stat.lastIndexOf(")") + 2];
  } catch {
    return undefined;
  }
}

/** Ignores a process that has already exited. */
function signalIfRunning(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    return;
  }
}

/** Runs a program and splits its output. macOS has no `/proc` to read instead. */
function outputFields(program: string, ...args: readonly string[]): readonly string[] {
  return spawnSync(program, args, { encoding: "utf8" }).stdout?.match(/\S+/g) ?? [];
}
