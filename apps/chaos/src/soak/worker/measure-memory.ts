import { setImmediate as nextIteration } from "node:timers/promises";
import type { MemorySample } from "../memory-sample.ts";

/** Several collections are needed, because finalizers and event loop iterations free more memory. */
const COLLECTION_COUNT_MAX = 8;
/** Smaller differences are measurement noise. */
const FREED_BYTES_MIN = 1_024;

/** Collects garbage and measures the remaining memory. Requires `--expose-gc`. */
export async function measureMemory(cycles: number): Promise<MemorySample> {
  const collect = globalThis.gc;
  if (collect === undefined) throw new Error("measuring memory requires --expose-gc");
  let before = Number.POSITIVE_INFINITY;
  for (let count = 0; count < COLLECTION_COUNT_MAX; count += 1) {
    await nextIteration();
    collect();
    const { heapUsed, external } = process.memoryUsage();
    if (before - (heapUsed + external) < FREED_BYTES_MIN) break;
    before = heapUsed + external;
  }
  const { heapUsed, external, rss } = process.memoryUsage();
  return { cycles, heapBytes: heapUsed, externalBytes: external, residentBytes: rss };
}
