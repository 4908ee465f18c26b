import { locksOn, testFailover } from "@holdfast/table-tests";
import { startPostgres, until } from "@holdfast/test-servers";
import { expect, onTestFinished, test } from "vitest";
import { postgresTable } from "../../src/index.ts";

testFailover("postgres-table", async (isSynchronous) => {
  const primary = await startPostgres({
    settings: { synchronous_commit: "local", synchronous_standby_names: isSynchronous ? "*" : "" },
  });
  onTestFinished(() => primary.stop());
  const replica = await startPostgres({ standbyOf: primary });
  onTestFinished(() => replica.stop());
  const streaming = "SELECT FROM pg_stat_replication WHERE state = 'streaming'";
  await until("the standby streams", async () => (await primary.query(streaming)).length > 0);
  return {
    primary,
    replica,
    async disconnect() {
      await replica.query("ALTER SYSTEM SET primary_conninfo = ''");
      await replica.query("SELECT pg_reload_conf()");
      await until("the stream ends", async () => (await primary.query(streaming)).length === 0);
    },
    open: ({ host, port }) =>
      postgresTable({ url: `postgres://postgres@${host}:${port}/postgres` }),
    promote: () => replica.promote(),
  };
});

test("a commit whose wait for a standby is cancelled grants nothing", async () => {
  const server = await startPostgres({
    settings: {
      synchronous_commit: "local",
      synchronous_standby_names: "absent",
      client_min_messages: "error",
    },
  });
  onTestFinished(() => server.stop());
  const locks = locksOn(postgresTable({ url: server.url, commandTimeoutMs: 30_000 }));
  const outcome = locks.tryAcquire("job").catch((error: unknown) => error);
  const cancel = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
  await until("the commit waits", async () => (await server.query(cancel)).length > 0);
  expect(await outcome).toMatchObject({ cause: { code: "NOT_REPLICATED" } });
});
