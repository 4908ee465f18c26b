import { createConnection } from "node:net";
import { openLocks } from "../dist/soak/worker/open-locks.js";
import { serveCommands } from "../dist/soak/worker/serve-commands.js";

/** A soak worker with the leak that HOLDFAST_TEST_LEAK selects. Tests use it to verify that the soak detects leaks. */
const leak = process.env["HOLDFAST_TEST_LEAK"] ?? "";
const kept = [];

/** Functions that add a leak to a client, by leak name. */
const leaks = {
  heap: ({ locks }) =>
    withEachLease(locks, (lease) => kept.push({ lease, more: Array(50).fill(0) })),
  buffer: ({ locks }) => withEachLease(locks, () => kept.push(Buffer.alloc(1_024))),
  key: ({ drivers: [driver] }) => void driver.set("holdfast:{left}", "leaked"),
  tombstone: ({ drivers: [driver] }) => void driver.set("holdfast:{left}:t:abc", "1"),
  "driver's listener": ({ drivers: [driver] }) => void driver.on("close", () => {}),
  "signal's listener": ({ locks }) => {
    const acquire = locks.acquire.bind(locks);
    locks.acquire = (name, options) => {
      if (kept.length === 0 && options?.signal !== undefined) {
        kept.push(name);
        options.signal.addEventListener("abort", () => {});
      }
      return acquire(name, options);
    };
  },
  timer: () => void setInterval(() => {}, 60_000).unref(),
  connection: (_client, url) => void createConnection(Number(new URL(url).port)).unref(),
};

function withEachLease(locks, doWith) {
  const acquire = locks.acquire.bind(locks);
  locks.acquire = async (name, options) => {
    const lease = await acquire(name, options);
    doWith(lease);
    return lease;
  };
}

serveCommands(async (task) => {
  const client = await openLocks(task);
  leaks[leak](client, task.url);
  return client;
});
