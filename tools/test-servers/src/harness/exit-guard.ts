import { spawnSync } from "node:child_process";

const cleanups: Set<() => void> = new Set();

/**
 * Runs `cleanup` when the process exits. The returned function unregisters it.
 *
 * No signal handlers are installed, because they would change how the program responds to signals. If a signal kills
 * the process, `cleanup` does not run; {@link dyingWithParent} covers that case.
 */
export function guardExit(cleanup: () => void): () => void {
  if (cleanups.size === 0) process.once("exit", runCleanups);
  cleanups.add(cleanup);
  return () => {
    cleanups.delete(cleanup);
    if (cleanups.size === 0) process.removeListener("exit", runCleanups);
  };
}

/** Runs in reverse order, because later resources may depend on earlier ones. */
function runCleanups(): void {
  for (const cleanup of [...cleanups].reverse()) cleanup();
}

let prefix: readonly string[] | undefined;

/**
 * Wraps a command so that the kernel kills it when its parent dies. Returns the command unchanged if `setpriv` is
 * unavailable. `setpriv` uses exec, so the program keeps the child's pid.
 */
export function dyingWithParent(command: readonly string[]): readonly string[] {
  prefix ??= findPrefix();
  return [...prefix, ...command];
}

function findPrefix(): readonly string[] {
  const wanted = ["setpriv", "--pdeathsig", "KILL"];
  const [program = "", ...rest] = wanted;
  const probe = spawnSync(program, [...rest, "true"], { stdio: "ignore" });
  return probe.status === 0 ? wanted : [];
}
