import { setTimeout as sleep } from "node:timers/promises";
import type { MemorySample } from "../memory-sample.ts";
import type { SoakMeasurements, SoakTask } from "../message.ts";
import { Callers } from "./callers.ts";
import { measureMemory } from "./measure-memory.ts";
import type { OpenLocks, SoakClient } from "./open-locks.ts";
import { type Inventory, increases, listenerCount, takeInventory } from "./process-inventory.ts";
import { Tally } from "./tally.ts";

/** Two clients contend in the server's queue, while callers of the same client hand off locally. */
const CLIENT_COUNT = 2;
/**
 * The fraction of cycles that run before sampling, while code is compiled and tables reach their steady size. On
 * PostgreSQL this takes a minute, because cancelled waits are retained for that long.
 */
const WARM_UP_SHARE = 0.25;
const PROGRESS_EVERY_MS = 200;
/** Each poll scans the whole heap. */
const POLL_EVERY_MS = 100;
/** On an overloaded machine, the timeout can pass within very few event loop iterations. */
const POLL_COUNT_MIN = 20;

export interface SoakWatch {
  readonly stop: AbortSignal;
  onProgress(cycles: number): void;
}

/** Runs the cycles of a task, closes all clients, and returns the measurements and leftovers. */
export async function soakProcess(
  task: SoakTask,
  open: OpenLocks,
  { stop, onProgress }: SoakWatch,
): Promise<SoakMeasurements> {
  const before = takeInventory();
  const clients = await Promise.all(Array.from({ length: CLIENT_COUNT }, () => open(task)));
  const locks = clients.map((client) => client.locks);
  const tally = new Tally();
  const callers = new Callers(locks, { tally, callerCount: task.callerCount, stop });
  const progressTimer = setInterval(() => onProgress(tally.cycles), PROGRESS_EVERY_MS);
  const measured = await runCycles(task, { callers, tally, stop });
  clearInterval(progressTimer);
  await Promise.all(locks.map((each) => each.close()));
  const leftovers = [
    ...describeLeak("listeners on the callers' signal", callers.listenerCount),
    ...describeLeak("listeners on the user's drivers", addedListeners(clients)),
  ];
  await Promise.all(clients.map((client) => client.disconnect()));
  tally[Symbol.dispose]();
  leftovers.push(...(await lastingIncreases(before, task.settleMsMax)));
  return { ...tally.counts, ...measured, leftovers };
}

interface CycleOptions {
  readonly callers: Callers;
  readonly tally: Tally;
  readonly stop: AbortSignal;
}

/** Runs the cycles, and samples memory after the warm-up and at equal intervals from then on. */
async function runCycles(
  { cycleCount, sampleCount }: SoakTask,
  { callers, tally, stop }: CycleOptions,
): Promise<Pick<SoakMeasurements, "samples" | "seconds">> {
  const samples: MemorySample[] = [];
  const done = new AbortController();
  const renewing = callers.holdAndRenew(done.signal);
  const warmUp = Math.floor(cycleCount * WARM_UP_SHARE);
  let spentMs = 0;
  for (let index = 0; index < sampleCount && !stop.aborted; index += 1) {
    const startedAtMs = performance.now();
    await callers.runUntil(warmUp + ((cycleCount - warmUp) * index) / (sampleCount - 1));
    spentMs += performance.now() - startedAtMs;
    samples.push(await measureMemory(tally.cycles));
  }
  done.abort();
  await renewing;
  return { samples, seconds: spentMs / 1_000 };
}

/** Counts the listeners that providers added to user-supplied driver clients. */
function addedListeners(clients: readonly SoakClient[]): number {
  return clients
    .map(({ drivers, listenersBefore }) => listenerCount(...drivers) - listenersBefore)
    .reduce((sum, count) => sum + count, 0);
}

function describeLeak(what: string, count: number): readonly string[] {
  return count === 0 ? [] : [`process: ${count} ${what}`];
}

/** Polls until the inventory is back to `before`, and describes any excess that remains after the timeout. */
async function lastingIncreases(
  before: Inventory,
  settleMsMax: number,
): Promise<readonly string[]> {
  const startedAtMs = performance.now();
  for (let pollCount = 1; ; pollCount += 1) {
    const found = increases(before, takeInventory());
    const isLate = performance.now() - startedAtMs > settleMsMax && pollCount >= POLL_COUNT_MIN;
    if (found.length === 0 || isLate) return found;
    await sleep(POLL_EVERY_MS);
  }
}
