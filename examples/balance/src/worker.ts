/** One of the processes that `main.ts` starts. It runs each task that it receives, and replies with the result. */
import { readFile, writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { connectLocks } from "@holdfast/config";

const [balanceFile = "", lockName = ""] = process.argv.slice(2);
const locks = await connectLocks(); // The URL is in HOLDFAST_URL.

/** Reads, works and writes. If two deposits overlap, the later write undoes the earlier one. */
async function deposit(): Promise<void> {
  const balance = Number(await readFile(balanceFile, "utf8"));
  await sleep(2);
  // In place and with a fixed width: Windows cannot replace a file that another process is reading.
  await writeFile(balanceFile, String(balance + 1).padStart(3), { flag: "r+" });
}

export type Task = "ping" | "deposit" | "depositUnderLock" | "hold" | "close";

const tasks: Record<Task, () => Promise<unknown>> = {
  ping: () => locks.ping(),
  deposit,
  depositUnderLock: () => locks.using(lockName, deposit),
  // On most backends, the lock of a killed process is free after its TTL.
  hold: async () => (await locks.acquire(lockName, { ttlMs: 4_000 })).fencingToken,
  close: () => locks.close(),
};

process.on("message", (task: Task) => {
  tasks[task]().then(
    (result) => process.send?.({ result }),
    (error) => process.send?.({ error }),
  );
});
process.on("disconnect", () => process.exit());
