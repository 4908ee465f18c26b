/** A service that can run as any number of copies. README.md describes its routes and settings. */
import { setTimeout as sleep } from "node:timers/promises";
import { connectLocks } from "@holdfast/config";
import { LockError, type ManagedLease } from "@holdfast/core";
import Fastify from "fastify";
import cron from "node-cron";
import pg from "pg";
import { type Deposit, Ledger } from "./ledger.ts";
import { onShutdown } from "./shutdown.mts";

const { DATABASE_URL, HOST = "localhost", PORT = "3000", REPORT_CRON = "* * * * *" } = process.env;
if (!DATABASE_URL) throw new Error("Set DATABASE_URL to the URL of a PostgreSQL database.");

const app = Fastify({ logger: true, return503OnClosing: false }); // Serves requests during shutdown.
const { log } = app;

const pool = new pg.Pool({
  connectionString: DATABASE_URL,
  connectionTimeoutMillis: 5_000,
  query_timeout: 5_000,
});
// Without a listener, a restart of the database would end the process.
pool.on("error", ({ message }) => log.warn(`an idle database connection failed: ${message}`));
const ledger = new Ledger(pool);

// HOLDFAST_URL or a configuration file selects the backend.
const locks = await connectLocks(undefined, { requireFencing: true });

// 1. A mutex per account, with fenced writes.

async function applyDeposit(deposit: Deposit, lease: ManagedLease<bigint>): Promise<bigint> {
  const before = await ledger.readBalance(deposit.account, lease.fencingToken);
  if (await ledger.hasDeposit(deposit)) return before;
  await sleep(10, undefined, { signal: lease.signal }); // Your work, such as a call to another service.
  const balance = before + BigInt(deposit.amount);
  await ledger.addDeposit(deposit, balance, lease.fencingToken);
  return balance;
}

const amountSchema = { type: "integer", minimum: 1, maximum: 1_000_000 };
const idSchema = { type: "string", pattern: "^[\\w-]+$" };

app.put<{ Params: Omit<Deposit, "amount">; Body: Pick<Deposit, "amount"> }>(
  "/accounts/:account/deposits/:id",
  {
    schema: {
      params: { type: "object", properties: { account: idSchema, id: idSchema } },
      body: { type: "object", required: ["amount"], properties: { amount: amountSchema } },
    },
  },
  async ({ params, body }, reply) => {
    const work = (lease: ManagedLease<bigint>) =>
      applyDeposit({ ...params, amount: body.amount }, lease);
    try {
      const balance = await locks.using(`accounts/${params.account}`, work, { waitMs: 2_000 });
      return { balance: String(balance) };
    } catch (error) {
      if (LockError.is(error) && error.code === "WAIT_TIMEOUT") return reply.code(409).send();
      // The deposit may have been stored. Its ID makes a retry safe.
      reply.log.error(error, "deposit failed");
      return reply.code(503).send();
    }
  },
);

// 2. A job that every copy schedules, and one copy runs.

async function report(period: Date): Promise<void> {
  await ledger.addReport(period);
  log.info({ period }, "report stored");
}

// Each period has its own lock, so `everyMs` only has to outlast a late copy, whatever the schedule.
const task = cron.createTask(REPORT_CRON, ({ date }) =>
  locks
    .once(`reports/${date.toISOString()}`, () => report(date), { everyMs: 50_000 })
    .catch((error) => log.error(error, "report failed")),
);

// 3. A leader that sends the receipts.

async function sendReceipts(lease: ManagedLease<bigint>): Promise<void> {
  for (const receipt of await ledger.pendingReceipts()) {
    if (lease.signal.aborted) return;
    log.info({ receipt }, "receipt sent"); // Your work. After a failure, a receipt can be sent again.
    await ledger.removeReceipt(receipt);
  }
}

async function serveAsLeader(lease: ManagedLease<bigint>): Promise<void> {
  log.info("elected");
  while (!lease.signal.aborted) {
    // An error that escaped would end `lead`, and this copy would leave the election.
    await sendReceipts(lease).catch((error) => log.error(error, "receipts failed"));
    await sleep(250);
  }
  log.info("stepped down");
}

// 4. One shutdown: stop taking work, let running work finish, and close the locks before the pool.

const stop = new AbortController();
onShutdown(async () => {
  stop.abort();
  await task.stop();
  await app.close();
  await locks.whenIdle({ timeoutMs: 20_000 });
  await locks.close();
  await pool.end();
}, app.server);

const { signal } = stop;
try {
  await locks.using("schema", () => ledger.createTables(), { signal });
  signal.throwIfAborted();
  await task.start();
  await app.listen({ host: HOST, port: Number(PORT) });
  await locks.lead("receipts", serveAsLeader, { signal });
} catch (error) {
  if (!signal.aborted) throw error; // At shutdown, a call that waits rejects with ABORTED.
}
