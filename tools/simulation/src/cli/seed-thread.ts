import { parentPort } from "node:worker_threads";
import { simulate } from "../simulate.ts";
import type { Chunk, ChunkResult, FailedSeed } from "./seed-message.ts";

/** A run creates so many errors that capturing their stack traces would dominate its time. */
Error.stackTraceLimit = 0;

parentPort?.on("message", (chunk: Chunk) => void runChunk(chunk));

async function runChunk(chunk: Chunk): Promise<void> {
  const { firstSeed, seedCount, choice } = chunk;
  const failed: FailedSeed[] = [];
  let eventCount = 0;
  for (let seed = firstSeed; seed < firstSeed + seedCount; seed += 1) {
    const result = await simulate(seed, choice);
    eventCount += result.eventCount;
    if (result.violations.length === 0) continue;
    failed.push({ seed, topology: result.scenario.topology, violations: result.violations });
  }
  parentPort?.postMessage({ chunk, eventCount, failed } satisfies ChunkResult);
}
