import { type Arrival, arrivalsOf } from "./arrivals.ts";
import type { Load } from "./workload-rows.ts";

/** V8 compiles a function after a number of calls. With fewer, a large driver such as etcd's is compiled during the rounds. */
const CALL_COUNT_MAX = 500;
/** Most drivers are compiled beside the load without delaying it, so they need not reach the count. */
const SECONDS_DEFAULT = 1;
/** Before every slice, this reopens the connections that were closed as idle while other candidates ran. */
const LEAD_IN_SECONDS = 0.2;
const LEAD_IN_HOLD_MS_MAX = 20;
const SEED = -1;

type Plan = Pick<Load, "settings" | "effort">;

/** The calls that a new process makes in sequence. A short run gets no more than its rounds have. */
export function warmUpCallCount({ settings, effort }: Plan): number {
  const measuredCount = (settings.rate * effort.seconds * effort.rounds) / settings.processes;
  return Math.min(CALL_COUNT_MAX, Math.ceil(measuredCount));
}

/** The time limit of those calls, which is at most that of the rounds. */
export function warmUpMsMax({ effort }: Plan, seconds: number = SECONDS_DEFAULT): number {
  return 1000 * Math.min(seconds, effort.seconds * effort.rounds);
}

/** The warm-up has the names of the load, so that the code which waits is compiled too, but no holds. */
export function warmUpArrivals(plan: Plan, processes: number): readonly Arrival[] {
  const count = warmUpCallCount(plan) * processes;
  // The number of arrivals is random, so more than enough are drawn.
  return arrivalsOf({ ...plan.settings, rate: 1 }, 2 * count + 100, SEED)
    .slice(0, count)
    .map((arrival, index) => ({ ...arrival, process: index % processes, holdMs: 0 }));
}

export function leadInSeconds({ effort }: Plan): number {
  return Math.min(effort.seconds, LEAD_IN_SECONDS);
}

/** The unmeasured load before a slice. It starts with contention, which opens the connections that only waiters use. */
export function leadInArrivals(plan: Plan, processes: number): readonly Arrival[] {
  const burst = Array.from({ length: processes }, (_, process) => ({
    dueMs: 0,
    name: -1,
    process,
  }));
  const arrivals = arrivalsOf(plan.settings, leadInSeconds(plan), SEED);
  const holdMs = Math.min(plan.settings.holdMs, LEAD_IN_HOLD_MS_MAX);
  return [...burst, ...arrivals].map((arrival) => ({ ...arrival, holdMs }));
}
