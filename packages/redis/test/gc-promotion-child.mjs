import { Session } from "node:inspector/promises";
import { createLocks } from "@holdfast/core";
import { redis } from "@holdfast/redis";

/** Runs many concurrent lock cycles on new names, and prints the bytes per lock that survive until a major GC. */
const CALLERS = 64;
/** Enough cycles for V8 to compile the code and make its pretenuring decisions. */
const WARM_UP_CYCLES = 40_000;
const CYCLES = 40_000;
const SAMPLE_BYTES = 2_048;

const { OLD_URL: url, OLD_DRIVER: driver } = process.env;
const locks = createLocks({ provider: redis({ url, driver }) });
let nameCount = 0;

async function cycle(cycles) {
  let leftCount = cycles;
  const call = async () => {
    for (; leftCount > 0; leftCount -= 1) {
      await locks.using(`name-${nameCount++}`, () => {});
    }
  };
  await Promise.all(Array.from({ length: CALLERS }, call));
}

function bytesOf({ selfSize, children }) {
  return children.reduce((sum, child) => sum + bytesOf(child), selfSize);
}

await cycle(WARM_UP_CYCLES);
const session = new Session();
session.connect();
await session.post("HeapProfiler.startSampling", {
  samplingInterval: SAMPLE_BYTES,
  includeObjectsCollectedByMajorGC: true,
});
await cycle(CYCLES);
const { profile } = await session.post("HeapProfiler.stopSampling");
process.stdout.write(String(bytesOf(profile.head) / CYCLES));
await locks.close();
