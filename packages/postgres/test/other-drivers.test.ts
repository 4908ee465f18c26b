import { PGlite } from "@electric-sql/pglite";
import { createLocks } from "@holdfast/core";
import { startPostgres, until } from "@holdfast/test-servers";
import postgres from "postgres";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { type PostgresQuery, postgresTable, withTransactionLock } from "../src/index.ts";

const server = await startPostgres();
/** The transform renames every column that has an underscore. */
const sql = postgres(server.url, { transform: postgres.camel, max: 20 });
/** PGlite takes several seconds of CPU time to start, so it runs only in `npm run test:all`. */
const pglite = process.env["HOLDFAST_LONG_TESTS"] === "1" ? await PGlite.create() : undefined;
const viaPostgresJs: PostgresQuery = (text, values) => sql.unsafe(text, values);

afterAll(async () => {
  await Promise.all([sql.end({ timeout: 0 }), pglite?.close()]);
  await server.stop();
});

function locksOn(options: Parameters<typeof postgresTable>[0]) {
  const locks = createLocks({ provider: postgresTable(options) });
  onTestFinished(async () => void (await locks.close()));
  return locks;
}

const drivers: [string, PostgresQuery][] = [["postgres.js", viaPostgresJs]];
if (pglite) drivers.push(["PGlite", (text, values) => pglite.query(text, values)]);

describe.each(drivers)("postgresTable({ query }) on %s", (_driver, query) => {
  test("G-01 G-04 a mutex excludes another provider, and its tokens increase", async () => {
    const [first, second] = [locksOn({ query }), locksOn({ query })];
    const lease = await first.acquire("mutex");
    expect(await second.tryAcquire("mutex")).toBeFalsy();
    const next = second.using("mutex", ({ fencingToken }) => fencingToken);
    await lease.release();
    expect(await next).toBeGreaterThan(lease.fencingToken as bigint);
  });

  test("a batch keeps names with quotes, braces and backslashes, and lists them", async () => {
    const [first, second] = [locksOn({ query }), locksOn({ query })];
    const names = ['set/"a"', "set/{b,c}", "set/d\\", "set/é'"];
    await first.usingAll(names, async () => {
      const listed: string[] = [];
      for await (const { name } of second.list({ prefix: "set/" })) listed.push(name);
      expect(listed.sort()).toEqual(names.sort());
    });
  });

  test("doctor() reports a defect of the table", async () => {
    const locks = locksOn({ query, table: "unlogged" });
    await locks.using("create", () => undefined);
    await query("ALTER TABLE unlogged SET UNLOGGED", []);
    expect(JSON.stringify(await locks.doctor())).toContain("the lock table is unlogged");
  });
});

describe("postgresTable({ query })", () => {
  test("G-01 excludes a provider on pg", async () => {
    await locksOn({ query: viaPostgresJs }).acquire("mixed");
    expect(await locksOn({ url: server.url }).tryAcquire("mixed")).toBeFalsy();
  });

  test("rejects a function that runs inside a transaction", async () => {
    await sql.begin(async (tx) => {
      const locks = locksOn({ query: (text, values) => tx.unsafe(text, values) });
      await expect(locks.acquire("inside")).rejects.toThrow("query runs inside a transaction");
    });
  });

  test("rejects a function that returns no rows, and the sql object itself", async () => {
    const locks = locksOn({ query: (async () => undefined) as never });
    await expect(locks.acquire("none")).rejects.toThrow("query must resolve with an array");
    expect(() => postgresTable({ query: sql as never })).toThrow("sql.unsafe(text, values)");
  });

  test("G-14 G-15 a locked table blocks at most 4 statements, and locks recover", async () => {
    const timeouts = { commandTimeoutMs: 100, connectTimeoutMs: 100 };
    await locksOn({ query: viaPostgresJs, table: "blocked" }).using("create", () => undefined);
    const locks = locksOn({ query: viaPostgresJs, table: "blocked", ...timeouts });
    const blocker = await server.connect();
    await blocker.query("BEGIN; LOCK TABLE blocked");
    await expect(locks.acquire("a", { waitMs: 2_500 })).rejects.toThrow();
    const blocked = await server.query("SELECT FROM pg_locks WHERE NOT granted");
    await blocker.end();
    expect(blocked.length).toBeGreaterThan(0);
    expect(blocked.length).toBeLessThanOrEqual(4);
    await until("a lock is granted", () => locks.tryAcquire("b").then(Boolean, () => false));
  });
});

describe("withTransactionLock", () => {
  test("G-01 serializes postgres.js transactions", async () => {
    await sql`CREATE TABLE numbers (number int)`;
    const insertNext = (waitMs: number | undefined) =>
      sql.begin((tx) =>
        withTransactionLock(
          tx,
          "numbers",
          () => tx`INSERT INTO numbers SELECT count(*) FROM numbers`,
          { waitMs },
        ),
      );
    await Promise.all(
      Array.from({ length: 10 }, (_, at) => insertNext(at % 2 ? 60_000 : undefined)),
    );
    expect(await sql`SELECT DISTINCT number FROM numbers`).toHaveLength(10);
  });

  test("times out in a postgres.js transaction, which stays usable", async () => {
    const wait = () =>
      sql.begin(async (tx) => {
        const attempt = withTransactionLock(tx, "held", () => undefined, { waitMs: 50 });
        await expect(attempt).rejects.toMatchObject({ code: "WAIT_TIMEOUT" });
        return await withTransactionLock(tx, "free", () => "granted");
      });
    expect(await sql.begin((tx) => withTransactionLock(tx, "held", wait))).toBe("granted");
  });

  test.each([undefined, 60_000])("accepts capitalized columns, with waitMs %s", async (waitMs) => {
    const pascal = postgres(server.url, { transform: postgres.pascal });
    onTestFinished(() => pascal.end());
    expect(await pascal.begin((tx) => withTransactionLock(tx, "a", () => 1, { waitMs }))).toBe(1);
  });

  test("rejects the postgres.js pool", async () => {
    const outside = withTransactionLock(sql, "outside", () => undefined);
    await expect(outside).rejects.toMatchObject({ code: "CONFIG_INVALID" });
  });

  test("accepts a PGlite transaction", async ({ skip }) => {
    skip(pglite === undefined, "PGlite runs only in test:all");
    expect(await pglite?.transaction((tx) => withTransactionLock(tx, "a", () => 1))).toBe(1);
  });
});
