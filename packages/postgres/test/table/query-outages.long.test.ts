import { locksOn } from "@holdfast/table-tests";
import { startFaultProxy, startPostgres, until } from "@holdfast/test-servers";
import postgres from "postgres";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { type PostgresQuery, postgresTable } from "../../src/index.ts";

const TIMEOUTS = { commandTimeoutMs: 100, connectTimeoutMs: 100 };
const PENDING_COUNT_MAX = 4;

const server = await startPostgres();
afterAll(() => server.stop());

/** Returns locks on `query`, and a function that tries a new name and returns "granted" or the error. */
async function open(query: PostgresQuery) {
  await locksOn(postgresTable({ url: server.url })).using("create", () => undefined);
  const locks = locksOn(postgresTable({ query, ...TIMEOUTS }));
  const attempt = () =>
    locks.using(crypto.randomUUID(), () => "granted", { waitMs: 300 }).catch(String);
  await until("a lock is granted", async () => (await attempt()) === "granted");
  return attempt;
}

test("G-14 a locked table leaves one of five connections to the application", async () => {
  const sql = postgres(server.url, { max: PENDING_COUNT_MAX + 1 });
  onTestFinished(() => sql.end({ timeout: 0 }));
  const attempt = await open((text, values) => sql.unsafe(text, values));
  const blocker = await server.connect();
  onTestFinished(() => blocker.end());
  await blocker.query("BEGIN; LOCK TABLE holdfast_locks");
  for (let count = 0; count < 10; count += 1) {
    expect(await attempt()).not.toBe("granted");
    expect(await sql`SELECT 1`.signal(AbortSignal.timeout(3_000))).toHaveLength(1);
  }
});

test("G-15 calls on dead connections stop all requests, until the driver's signal ends them", async () => {
  const dead = await startFaultProxy({ target: server.address });
  const route = await startFaultProxy({ target: dead });
  onTestFinished(async () => void (await Promise.all([route.close(), dead.close()])));
  const sql = postgres(server.url.replace(`:${server.address.port}`, `:${route.port}`), {
    cancel_timeout: 0.5,
  });
  onTestFinished(() => sql.end({ timeout: 0 }));
  let timeout = new AbortController();
  const attempt = await open((text, values) => sql.unsafe(text, values).signal(timeout.signal));
  await Promise.all(Array.from({ length: PENDING_COUNT_MAX }, () => sql`SELECT pg_sleep(0.2)`));
  dead.blackHole();
  route.redirect(server.address);

  await until("requests stop", async () => (await attempt()).includes("earlier calls of query"));
  expect(await locksOn(postgresTable({ url: server.url })).tryAcquire("new")).toBeDefined();
  expect(await attempt()).toContain("STILL_RUNNING");

  const expired = timeout;
  timeout = new AbortController();
  expired.abort();
  await until("a lock is granted", async () => (await attempt()) === "granted");
});
