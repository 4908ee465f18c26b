/**
 * `tryUsing` makes one attempt, and skips the work if the lock is held. Three replicas start the
 * same task at the same time, and only one runs it.
 *
 * Prints:
 *   replica 1 sweeps
 *   replica 2 skips the task
 *   replica 3 skips the task
 *   swept once
 */
import { setTimeout as sleep } from "node:timers/promises";
import { createLocks, memory } from "@holdfast/core";

/** Simulates a shared backend. Each replica has its own `LockManager`. */
const provider = memory();
const replicas = [1, 2, 3].map((number) => ({ number, locks: createLocks({ provider }) }));

let sweepCount = 0;

await Promise.all(
  replicas.map(async ({ number, locks }) => {
    const { ran } = await locks.tryUsing("sweep", async () => {
      console.log(`replica ${number} sweeps`);
      await sleep(100);
      sweepCount += 1;
    });
    if (!ran) console.log(`replica ${number} skips the task`);
  }),
);

console.log(sweepCount === 1 ? "swept once" : `swept ${sweepCount} times`);
await Promise.all(replicas.map(({ locks }) => locks.close()));
