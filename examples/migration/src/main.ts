/**
 * Two clients simulate two hosts on PostgreSQL (`POSTGRES_URL`). Both start a migration, and the
 * lock ensures that it runs once. Host A's session is then terminated, as in a failover. Its signal
 * aborts, but a write that was already in flight still arrives. The table refuses that write
 * because it has seen a higher fencing token.
 *
 * Prints:
 *   the migration ran once
 *   host A lost the lock: LEASE_LOST
 *   host B writes: accepted
 *   host A writes late: refused
 *   the price was set by host B
 */
import { once } from "node:events";
import { createLocks, LockError } from "@holdfast/core";
import { postgres } from "@holdfast/postgres";
import pg from "pg";
import { Prices } from "./prices.ts";

const url = process.env["POSTGRES_URL"];
if (url === undefined) {
  console.error("Set POSTGRES_URL, for example to postgres://postgres@127.0.0.1:5432/postgres");
  process.exit(2);
}

const pool = new pg.Pool({ connectionString: url });
pool.on("error", console.error);
const prices = new Prices(pool);
const hostA = createLocks({ provider: postgres({ url, applicationName: "host A" }) });
const hostB = createLocks({ provider: postgres({ url, applicationName: "host B" }) });

const migrate = (locks: typeof hostA): Promise<boolean> =>
  locks.using("migrations/shop", () => prices.create());
const ran = await Promise.all([migrate(hostA), migrate(hostB)]);
console.log(ran.filter(Boolean).length === 1 ? "the migration ran once" : "it ran more than once");

const lease = await hostA.acquire("prices/tea");
const lost = once(lease.signal, "abort");
await pool.query(
  "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'host A'",
);
await lost;
const { reason } = lease.signal;
console.log(`host A lost the lock: ${LockError.is(reason) ? reason.code : reason}`);

await hostB.using("prices/tea", async ({ fencingToken }) => {
  console.log(`host B writes: ${await prices.write("host B", fencingToken)}`);
});
// Simulates a write that host A sent before its signal aborted.
console.log(`host A writes late: ${await prices.write("host A", lease.fencingToken)}`);
console.log(`the price was set by ${await prices.author()}`);

await Promise.all([hostA.close(), hostB.close(), pool.end()]);
