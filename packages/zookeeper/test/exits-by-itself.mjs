import { setTimeout as sleep } from "node:timers/promises";
import { createLocks } from "@holdfast/core";
import { zookeeper } from "@holdfast/zookeeper";

// Never closes `locks`: the process must stay alive while it waits and holds, and exit afterwards.
const locks = createLocks({ provider: zookeeper({ hosts: process.argv[2] }) });
await locks.using("exit", async () => {
  // This timer is unreferenced, so it fires only if the held lock keeps the process alive.
  await sleep(200, undefined, { ref: false });
  process.stdout.write("granted");
});
