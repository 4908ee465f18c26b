import { GCProfiler, type HeapSpaceStatistics } from "node:v8";
import type { LockClient } from "@holdfast/backends/bench/strategy";
import type { Scenario } from "../harness/scenario.ts";
import { warmUpCycles } from "./building-blocks/warm-up.ts";

/** A slice has a fixed number of cycles, so that the result does not depend on the speed of the machine. */
const CYCLE_COUNT = 10_000;
/** A slow backend ends its slice after this time, with fewer cycles. */
const SLICE_SECONDS_MAX = 5;

/** Measures the garbage of a free lock that only a full collection can free. */
export const garbage: Scenario = {
  id: "garbage",
  about: "64 callers on free locks: heap per lock that survives into the old generation",
  usesServer: true,
  secondsDefault: 0,
  roundsDefault: 3,
  metrics: [{ id: "promotedKibPerCycle", title: "promoted\nper cycle", kind: "kib" }],
  variants: [{ title: "64 callers", params: { callers: 64 } }],
  paramsFor: (_strategy, variant) => variant.params,
  work: [promoted],
  async open({ params: { callers = 1 }, start }) {
    const agent = (await start(1, { autoPipelining: true })).at(0);
    const run = () => agent.run(promoted, callers, SLICE_SECONDS_MAX * 1000);
    return { warmUp: run, measure: run };
  },
};

/**
 * Returns the growth of the old generation during young collections, or no value if there was no such collection. It
 * omits `using`, which reads `signal`: the garbage of an `AbortSignal` for each call could hide a regression.
 */
async function promoted({ using: _using, ...client }: LockClient, callers: number) {
  const profiler = new GCProfiler();
  profiler.start();
  const request = { callers, seconds: SLICE_SECONDS_MAX, cycleCount: CYCLE_COUNT };
  const count = await warmUpCycles(client, request);
  const young = profiler.stop().statistics.filter(({ gcType }) => gcType === "Scavenge");
  const bytes = young.reduce((sum, gc) => sum + oldBytes(gc.afterGC) - oldBytes(gc.beforeGC), 0);
  return { promotedKibPerCycle: young.length === 0 ? undefined : bytes / count / 1024 };
}

function oldBytes(heap: { readonly heapSpaceStatistics: readonly HeapSpaceStatistics[] }): number {
  const space = heap.heapSpaceStatistics.find(({ spaceName }) => spaceName === "old_space");
  return space?.spaceUsedSize ?? Number.NaN;
}
