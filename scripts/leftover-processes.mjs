import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

/** Time for servers that are already shutting down to exit. */
const SETTLE_MS_MAX = 3_000;
const POLL_MS = 50;

/**
 * Kills and returns the processes that a test run left behind. They are identified by the run id in their environment,
 * which even detached children inherit. Returns an empty list on systems without /proc.
 *
 * @param {string} runId The run's HOLDFAST_RUN_ID.
 * @returns {Promise<{ pid: number, command: string }[]>}
 */
export async function leftoverProcesses(runId) {
  let found = processesOf(runId);
  for (let waitedMs = 0; found.length > 0 && waitedMs < SETTLE_MS_MAX; waitedMs += POLL_MS) {
    await sleep(POLL_MS);
    found = processesOf(runId);
  }
  for (const { pid } of found) {
    try {
      process.kill(pid, "SIGKILL");
    } catch {
      // The process has already exited.
    }
  }
  return found;
}

/** @param {string} runId */
function processesOf(runId) {
  return processIds().flatMap((pid) => {
    try {
      const environment = readFileSync(`/proc/${pid}/environ`, "utf8").split("\0");
      if (!environment.includes(`HOLDFAST_RUN_ID=${runId}`)) return [];
      return [{ pid, command: readFileSync(`/proc/${pid}/cmdline`, "utf8").replaceAll("\0", " ") }];
    } catch {
      return []; // The process has exited or belongs to another user.
    }
  });
}

function processIds() {
  try {
    return readdirSync("/proc").map(Number).filter(Number.isInteger);
  } catch {
    return [];
  }
}
