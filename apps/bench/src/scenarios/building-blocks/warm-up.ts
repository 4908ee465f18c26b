import type { LockClient } from "@holdfast/backends/bench/strategy";
import type { Fleet } from "../../harness/processes/fleet.ts";
import { cyclesOf, newName } from "./lock-steps.ts";

/** The CPU time of a cycle falls severalfold until V8 has optimized the code, which takes about this many cycles. */
export const WARM_CYCLE_COUNT = 6_000;
/**
 * While other strategies are measured, a client may close its idle connections. The workload therefore runs for this long
 * in each round before it is measured.
 */
export const LEAD_IN_SECONDS = 0.03;

/** Concurrent calls share requests, so the code that sends requests needs more cycles to become warm. */
export function warmCycleCountOf(callers: number): number {
  return callers === 1 ? WARM_CYCLE_COUNT : 10 * WARM_CYCLE_COUNT;
}

interface WarmUpRequest {
  /** The time limit. Each caller completes at least one cycle, which opens the connections. */
  readonly seconds: number;
  /** The number of concurrent callers. Default: 1. */
  readonly callers?: number;
  /** Default: {@link WARM_CYCLE_COUNT}. */
  readonly cycleCount?: number;
}

/** Warms up every process of a fleet, and returns the lowest number of cycles. List {@link warmUpCycles} in `work`. */
export async function warmUpFleet(fleet: Fleet, request: WarmUpRequest): Promise<number> {
  return Math.min(...(await fleet.runAll(warmUpCycles, request, request.seconds * 1000)));
}

/** Acquires and releases free locks until the count or the time limit is reached. Returns the number of cycles. */
export async function warmUpCycles(
  client: LockClient,
  { seconds, callers = 1, cycleCount = WARM_CYCLE_COUNT }: WarmUpRequest,
  clients: readonly LockClient[] = [client],
): Promise<number> {
  const untilMs = performance.now() + seconds * 1000;
  let count = 0;
  const calls = cyclesOf(clients, callers).map(async (cycle) => {
    do {
      await cycle(newName());
      count += 1;
    } while (count < cycleCount && performance.now() < untilMs);
  });
  await Promise.all(calls);
  return count;
}
