// Takes part in an election, and prints when it starts and stops leading.
import { setTimeout as sleep } from "node:timers/promises";
// On a busy machine, loading the driver at the first request could exceed the connect timeout.
import "@kubernetes/client-node";
import { createLocks } from "@holdfast/core";
import { kubernetes } from "@holdfast/kubernetes";

const locks = createLocks({ provider: kubernetes({ namespace: "locks" }) });
await locks.ping();
process.stdout.write("connected\n");
await locks.lead(
  "dispatcher",
  async ({ signal, fencingToken }) => {
    process.stdout.write(`elected ${fencingToken}\n`);
    while (!signal.aborted) await sleep(50);
    process.stdout.write("lost\n");
  },
  { ttlMs: Number(process.argv[2]) },
);
