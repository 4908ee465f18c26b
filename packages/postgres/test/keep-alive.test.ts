import { createLocks, manualClock } from "@holdfast/core";
import { startPostgres, until } from "@holdfast/test-servers";
import { expect, test } from "vitest";
import { advisoryLocks } from "./harness.ts";
import { providerOf } from "./requests.ts";

test("the sessions of locks with a long TTL are not idle for more than 20 s", async () => {
  await using server = await startPostgres();
  const clock = manualClock();
  await using other = createLocks({ provider: providerOf(server) });
  await using locks = createLocks({ provider: providerOf(server, { clock }), ttlMs: 300_000 });
  // A lock that was awaited stays on the session that waited for it.
  const blocker = await other.acquire("awaited");
  const leases = Promise.all([locks.acquire("free"), locks.acquire("awaited")]);
  await until("the request is queued", async () => {
    await clock.advance(10);
    return (await advisoryLocks(server)).some((lock) => lock.endsWith("false"));
  });
  await blocker.release();
  await leases;

  const [start] = await server.query("SELECT now()::text");
  const activeSince = `SELECT FROM pg_stat_activity WHERE query_start > $1::timestamptz
    AND pid IN (SELECT pid FROM pg_locks WHERE locktype = 'advisory')`;
  await clock.advance(20_000);
  await until(
    "both sessions have sent a statement",
    async () => (await server.query(activeSince, [start?.["now"]])).length === 2,
  );
  expect((await leases).map(({ signal }) => signal.aborted)).toEqual([false, false]);
});
