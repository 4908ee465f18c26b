// Prisma transactions time out while they wait for the lock "held". Usage: node timeout-program.mjs URL
import { withTransactionLock } from "@holdfast/postgres";
import { PrismaPg } from "@prisma/adapter-pg";
import { PrismaClient } from "@prisma/client";
import pg from "pg";
import { prisma8 } from "./prisma-8.mjs";

const [url] = process.argv.slice(2);
const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString: url }) });
const db = prisma8({ url });
const holder = new pg.Client(url);
await holder.connect();
await holder.query("BEGIN");
await withTransactionLock(holder, "held", () => undefined);

let startedCount = 0;
const work = () => (startedCount += 1);
/** @type {(error: Error) => string} */
const refusal = (error) => `${error.name}: ${error.message}`;
const refusals = await prisma.$transaction(async (tx) => [
  // @ts-expect-error The compiler requires waitMs.
  await withTransactionLock(tx, "free", work).catch(refusal),
  // @ts-expect-error A signal does not replace it.
  await withTransactionLock(tx, "free", work, { signal: AbortSignal.timeout(9_000) }).catch(
    refusal,
  ),
  await withTransactionLock(tx, "free", work, { waitMs: Number.POSITIVE_INFINITY }).catch(refusal),
]);

/** @type {Promise<unknown>[]} */
const calls = [];
/** @type {(call: Promise<unknown>) => Promise<unknown>} */
const track = (call) => calls[calls.push(call) - 1];
const options = { waitMs: 60_000 };
const transactions = Promise.allSettled([
  prisma.$transaction((tx) => track(withTransactionLock(tx, "held", work, options))),
  db.transaction((tx) => track(withTransactionLock(tx, "held", work)), { timeout: 1_000 }),
  db.transaction((tx) => track(withTransactionLock(tx, "held", work, options)), { timeout: 1_000 }),
]);
// Prisma 7 gives no sign of its default timeout of 5 seconds until the wait ends.
const HAS_TIMED_OUT = `SELECT pg_sleep(0.1), pg_stat_clear_snapshot(), count(*) > 0 AS yes FROM pg_stat_activity
  WHERE wait_event = 'advisory' AND xact_start < clock_timestamp() - interval '6 seconds'`;
while (!(await holder.query(HAS_TIMED_OUT)).rows[0].yes);
await holder.query("COMMIT");
await transactions;
const statuses = (await Promise.allSettled(calls)).map(({ status }) => status);
process.stdout.write(JSON.stringify({ refusals, statuses, startedCount }));
await Promise.all([holder.end(), prisma.$disconnect(), db.close()]);
