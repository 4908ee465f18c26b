import { createLocks, type LockManager } from "@holdfast/core";
import { startPgBouncer, startPostgres, until } from "@holdfast/test-servers";
import pg from "pg";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { type PostgresTableOptions, postgresTable } from "../../src/index.ts";

const server = await startPostgres();
const pooler = await startPgBouncer({ server, poolMode: "transaction" });
const pool = new pg.Pool({ connectionString: server.url });
afterAll(async () => {
  await pool.end();
  await Promise.all([pooler.stop(), server.stop()]);
});

function connect(options: PostgresTableOptions): LockManager<bigint> {
  const locks = createLocks({ provider: postgresTable(options) });
  onTestFinished(async () => void (await locks.close({ timeoutMs: 1_000 })));
  return locks;
}

/** Runs a statement in a transaction that stays open, as in a tool without autocommit. Returns its rollback. */
async function leaveOpen(text: string, name: string): Promise<() => Promise<unknown>> {
  const operator = await server.connect();
  onTestFinished(() => operator.end());
  await operator.query("BEGIN");
  await operator.query(text, [name]);
  return () => operator.query("ROLLBACK");
}

const DELETE = "DELETE FROM holdfast_locks WHERE name = $1";

describe.each<[string, PostgresTableOptions]>([
  ["url", { url: server.url }],
  ["PgBouncer", { url: pooler.url }],
  ["query", { query: (text, values) => pool.query(text, values) }],
])("through %s", (route, options) => {
  test("G-19 a locked row costs only its own lease, and does not block new names", async () => {
    const locks = connect(options);
    const names = Array.from({ length: 10 }, (_, at) => `${route}/orders/${at}`);
    const leases = await Promise.all(names.map((name) => locks.acquire(name, { ttlMs: 3_000 })));
    const locked = `${route}/orders/3`;
    await leaveOpen(DELETE, locked);
    const lost = () => leases.filter(({ signal }) => signal.aborted).map(({ name }) => name);
    let count = 0;
    await until("a lease is lost", async () => {
      count += 1;
      expect(await locks.tryUsing(`${route}/new/${count}`, () => 1)).toMatchObject({ value: 1 });
      return lost().length > 0;
    });
    await Promise.all(leases.filter(({ name }) => name !== locked).map((lease) => lease.renew()));
    expect(lost()).toEqual([locked]);
  });

  test("a call on a locked row names the cause, and succeeds after the transaction", async () => {
    const [locks, name] = [connect(options), `${route}/job`];
    await locks.using(name, () => undefined);
    const rollBack = await leaveOpen(DELETE, name);
    await expect(locks.tryAcquire(name)).rejects.toMatchObject({
      code: "BACKEND_UNAVAILABLE",
      message: expect.stringContaining("another transaction has locked"),
    });
    const waiting = locks.acquire(name);
    await rollBack();
    expect(await (await waiting).release()).toBe("released");
  });
});

test("a holder renews a row that slow writers keep locked in turn", async () => {
  const lease = await connect({ url: server.url }).acquire("slow", { ttlMs: 60_000 });
  const slowWrite = `UPDATE holdfast_locks SET stamp = stamp + 1 WHERE name = 'slow' RETURNING pg_sleep(0.7)`;
  let isDone = false;
  const write = async (): Promise<void> => {
    while (!isDone) await pool.query(slowWrite);
  };
  const writers = [write(), write()];
  try {
    const waiting = "SELECT FROM pg_locks WHERE NOT granted";
    await until("the writers queue", async () => (await server.query(waiting)).length > 0);
    await expect.poll(() => lease.renew(), { timeout: 20_000 }).toBeGreaterThan(0);
  } finally {
    isDone = true;
    await Promise.all(writers);
  }
});
