import { readdirSync, readFileSync } from "node:fs";
import { processTree } from "@holdfast/test-servers";

/** The unit of the CPU times in `/proc/PID/stat`. */
const TICK_US = 10_000;
/** The indexes of `cutime` and `cstime` in `/proc/PID/stat`, counted from after the program name. */
const ENDED_USER = 13;
const ENDED_SYSTEM = 14;

/** Returns the total CPU time of a process tree, including exited children, or undefined if it is unavailable. */
export function processCpuUs(pid: number | undefined): number | undefined {
  if (pid === undefined) return undefined;
  const [ownUs, endedUs] = [livingUs(pid), endedChildrenUs(pid)];
  if (ownUs === undefined || endedUs === undefined) return undefined;
  const below = processTree(pid).slice(1);
  // A child that has exited since the listing is counted with the exited children in the next reading.
  return below.reduce((sum, one) => sum + (livingUs(one) ?? 0), ownUs + endedUs);
}

/** Returns the CPU time of this process outside its main thread, or NaN if it is unavailable. */
export function otherThreadsCpuUs(): number {
  // The main thread's id is the process id.
  return livingUs(process.pid, String(process.pid)) ?? Number.NaN;
}

function livingUs(pid: number, omittedThread?: string): number | undefined {
  try {
    const threads = readdirSync(`/proc/${pid}/task`).filter((id) => id !== omittedThread);
    // `schedstat` has nanosecond precision, whereas `stat` is rounded to ticks.
    return threads.reduce((sum, thread) => {
      const schedstat = readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "utf8");
      return sum + Number(schedstat.split(" ")[0]) / 1_000;
    }, 0);
  } catch {
    return undefined;
  }
}

/** Returns the CPU time of a process's children that have exited and been reaped. */
export function endedChildrenUs(pid: number): number | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return (Number(fields[ENDED_USER]) + Number(fields[ENDED_SYSTEM])) * TICK_US;
  } catch {
    return undefined;
  }
}
