import { once } from "node:events";
import { createLocks, LockError } from "@holdfast/core";
import { redis } from "@holdfast/redis";
import type { HostMessage } from "./host.ts";

/** Reports to the parent process, which runs this program once per host. */
const send = (message: HostMessage): void => void process.send?.(message);

const url = process.env["REDIS_URL"];
if (url === undefined) throw new Error("set REDIS_URL, for example to redis://127.0.0.1:6379");
await using locks = createLocks({ provider: redis({ url }), ttlMs: 1_000 });

try {
  await locks.using("jobs/nightly-report", async ({ fencingToken }) => {
    send({ line: "has the job" });
    await once(process, "message");
    // Real code should call `lease.assertValid()` here. Omitting it simulates a write that was
    // already in flight when the host was paused.
    send({ writes: true, fencingToken });
  });
} catch (error) {
  send({ line: `lost the lock: ${LockError.is(error) ? error.code : error}` });
}

process.disconnect?.();
