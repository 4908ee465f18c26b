import { type PostgresServer, startPostgres, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { postgres } from "../src/index.ts";
import {
  type AnyPostgres,
  faultOf,
  findingsOfAge,
  ONE_OF_TWO,
  providerOf,
  READER,
  request,
  take,
  waiting,
} from "./requests.ts";

/**
 * Simulates PostgreSQL-compatible products. Their identifying functions are defined in a real PostgreSQL database
 * in which `public` takes precedence over the built-in functions.
 */
let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres({ settings: { fsync: "on" } });
});

afterAll(async () => {
  await server.stop();
});

/** Creates a database that overrides the named function. */
async function databaseWith(name: string, definition: string): Promise<object> {
  await server.query(`CREATE DATABASE ${name}`);
  await server.query(`ALTER DATABASE ${name} SET search_path = public, pg_catalog`);
  const { host, port } = server;
  const connection = { host, port, user: "postgres", database: name };
  const { default: pg } = await import("pg");
  const client = new pg.Client(connection);
  await client.connect();
  await client.query(`CREATE FUNCTION public.${definition}`);
  await client.end();
  return connection;
}

async function told(provider: AnyPostgres): Promise<string> {
  const error = await faultOf(provider.tryAcquire(request("a")));
  expect(error).toMatchObject({ code: "CONFIG_INVALID", outcome: "not-applied" });
  const [finding] = await provider.doctor();
  expect(finding).toMatchObject({ severity: "error", remedy: expect.stringMatching(/./) });
  return error.message;
}

test.each([
  ["cockroach", "CockroachDB CCL v23.1.11 (x86_64-pc-linux-gnu)", "CockroachDB"],
  ["yugabyte", "PostgreSQL 11.2-YB-2.20.1.0-b0 on x86_64-pc-linux-gnu", "YugabyteDB"],
])("G-01 %s is refused by name", async (name, version, product) => {
  const definition = `version() RETURNS text LANGUAGE sql AS $$ SELECT '${version}' $$`;
  const connection = await databaseWith(name, definition);
  await using provider = postgres({ connection });
  expect(await told(provider)).toContain(product);
});

test("a server that hides its WAL position supports only unfenced locks, and reports it immediately", async () => {
  const connection = await databaseWith(
    "aurora",
    "pg_current_wal_insert_lsn() RETURNS pg_lsn LANGUAGE plpgsql AS " +
      "$$ BEGIN RAISE 'wal_level must be set to ''logical''' USING errcode = '55000'; END $$",
  );
  await using fenced = postgres({ connection });
  expect(await told(fenced)).toContain("fencing: false");
  await using provider = postgres({ connection, fencing: false });
  expect(await provider.tryAcquire(request("a"))).toMatchObject({ granted: true });
  expect(await provider.doctor()).toEqual(await findingsOfAge(server));
});

test("G-04 a server that hides its checkpoints and WAL statistics gets the full padding", async () => {
  const connection = await databaseWith(
    "managed",
    "pg_control_checkpoint(OUT redo_lsn pg_lsn) LANGUAGE plpgsql AS " +
      "$$ BEGIN RAISE 'not here' USING errcode = '0A000'; END $$; " +
      "CREATE VIEW public.pg_stat_wal AS SELECT public.pg_control_checkpoint() - '0/0' AS wal_bytes",
  );
  await using provider = postgres({ connection });
  const before = await take(provider, request("a"));
  await using next = postgres({ connection });
  const { fencingToken = 0n } = await take(next, request("b"));
  // The provider cannot determine the required distance, so it advances the WAL by the full amount.
  expect(fencingToken - (before.fencingToken ?? 0n)).toBeGreaterThanOrEqual(1_048_576n);
  // Only the holder's process knows the token, so the rejected statements have not undone its LISTEN.
  expect(await provider.inspect("b")).toMatchObject({ fencingToken });
});

test("G-04 on a server that keeps only replicated WAL, no token is issued before a standby confirms it", async () => {
  const settings = { synchronous_standby_names: "walproposer", synchronous_commit: "local" };
  await using neon = await startPostgres({ settings });
  await using provider = providerOf(neon, { connectTimeoutMs: 1_000 });
  const error = await faultOf(provider.tryAcquire(request("a")));
  expect(error.code).toBe("BACKEND_UNAVAILABLE");
  const confirms = { cluster_name: "walproposer" };
  await using _storage = await startPostgres({ standbyOf: neon, settings: confirms });
  await until("it is granted", async () => {
    const answer = await provider.tryAcquire(request("b")).catch(() => undefined);
    return answer?.granted === true;
  });
});

test.each([
  ["a lock", {}],
  ["a read lock", READER],
  ["a permit", ONE_OF_TWO],
])("G-04 %s is not granted with a token whose confirmation was cancelled", async (_, kind) => {
  // The server reports the cancellation only in a warning, which this default suppresses.
  const settings = { synchronous_standby_names: "walproposer", client_min_messages: "error" };
  await using neon = await startPostgres({ settings });
  await using provider = providerOf(neon, { commandTimeoutMs: 60_000 });
  const advisoryLocks = () => neon.query("SELECT FROM pg_locks WHERE locktype = 'advisory'");
  // A session stays in the wait until it has handled the signal, so only a later transaction counts as a new one.
  const cancelled = new Set<unknown>();
  const cancelCommit = () =>
    until("a commit waits for its confirmation", async () => {
      const [commit] = await neon.query(
        "SELECT pid, backend_xid FROM pg_stat_activity WHERE wait_event = 'SyncRep'",
      );
      if (commit === undefined || cancelled.has(commit["backend_xid"])) return false;
      cancelled.add(commit["backend_xid"]);
      await neon.query(`SELECT pg_cancel_backend(${commit["pid"]})`);
      return true;
    });

  const [error] = await Promise.all([
    faultOf(provider.tryAcquire(request("tried", kind))),
    cancelCommit(),
  ]);
  expect(error).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "not-applied" });
  expect(await advisoryLocks()).toEqual([]);

  // The provider also cancels its own waits, for example to park them. Such a wait requests a new token.
  const [asked, controller] = waiting("awaited", kind);
  const aborted = faultOf(provider.enqueue(asked));
  const abortSecondCommit = async () => {
    await cancelCommit();
    await cancelCommit();
    controller.abort();
  };
  await Promise.all([aborted, abortSecondCommit()]);
  expect((await aborted).code).toBe("ABORTED");
  await until("the wait has released its locks", async () => (await advisoryLocks()).length === 0);
});
