import { type PostgresServer, startPostgres, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { postgres } from "../src/index.ts";
import { faultOf, findingsOfAge, providerOf, request, take } from "./requests.ts";

let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres({ settings: { fsync: "on" } });
  await server.query("CREATE ROLE app LOGIN");
});

afterAll(async () => {
  await server.stop();
});

test("a healthy server has no findings, even for an unprivileged user", async () => {
  const { host, port } = server;
  const connection = { host, port, user: "app", database: "postgres" };
  await using provider = postgres({ connection });
  expect(await provider.doctor()).toEqual(await findingsOfAge(server));
  await take(provider, request("a"));
});

test("settings that endanger tokens, locks or connections are reported with a remedy", async () => {
  const settings = {
    max_connections: "10",
    max_locks_per_transaction: "10",
    superuser_reserved_connections: "1",
    statement_timeout: "5000",
    synchronous_standby_names: "far",
    synchronous_commit: "local",
  };
  await using poor = await startPostgres({ settings });
  const clients = await Promise.all(Array.from({ length: 7 }, () => poor.connect()));
  const text = "SELECT pg_advisory_lock(k) FROM generate_series(1, 60) AS k";
  await clients[0]?.query(text);
  await using provider = providerOf(poor);
  const findings = await provider.doctor();
  const words = findings.map(({ what }) => what).join("\n");
  for (const part of [/fsync is off/, /standbys/, /lock table/, /connections are in use/]) {
    expect(words).toMatch(part);
  }
  expect(words).toMatch(/statement_timeout is 5000 ms/);
  expect(findings.filter(({ severity }) => severity === "error")).toHaveLength(1);
  await Promise.all(clients.map((client) => client.end()));
});

test("a revoked privilege is reported, and causes a typed error", async () => {
  // The function's signature differs in later versions.
  const text =
    "SELECT oid::regprocedure::text AS called FROM pg_proc WHERE proname = 'pg_logical_emit_message'";
  const functions = (await server.query(text)).map(({ called }) => String(called)).join(", ");
  await server.query(`REVOKE EXECUTE ON FUNCTION ${functions} FROM PUBLIC`);
  const { host, port } = server;
  await using provider = postgres({
    connection: { host, port, user: "app", database: "postgres" },
  });
  expect(await provider.doctor()).toEqual([
    ...(await findingsOfAge(server)),
    expect.objectContaining({ what: expect.stringContaining("pg_logical_emit_message") }),
  ]);
  const error = await faultOf(provider.tryAcquire(request("b")));
  expect(error).toMatchObject({ code: "BACKEND_REJECTED", outcome: "not-applied" });
  expect(error.message).toContain("holdfast doctor");
  await server.query(`GRANT EXECUTE ON FUNCTION ${functions} TO PUBLIC`);
});

test("a wrong user, database or port causes a typed error that omits those values", async () => {
  const { host, port } = server;
  const wrong = [
    { host, port, user: "nobody-knows" },
    { host, port, user: "postgres", database: "no-such-database" },
  ];
  for (const connection of wrong) {
    await using provider = postgres({ connection });
    const error = await faultOf(provider.ping());
    expect(error).toMatchObject({ code: "BACKEND_REJECTED", outcome: "not-applied" });
    expect(`${error.message} ${error.cause}`).not.toMatch(/nobody|no-such/);
  }
  await using nowhere = postgres({ connection: { host, port: 1 } });
  expect(await faultOf(nowhere.ping())).toMatchObject({ code: "BACKEND_UNAVAILABLE" });
});

test("too many connections is a transient fault that names the setting", async () => {
  const settings = { max_connections: "5", superuser_reserved_connections: "1" };
  await using small = await startPostgres({ settings });
  const { host, port } = small;
  await small.query("CREATE ROLE app LOGIN");
  const connection = { host, port, user: "app", database: "postgres" };
  const providers = Array.from({ length: 5 }, () => postgres({ connection }));
  const errors = await Promise.all(
    providers.map((provider) =>
      provider.ping().then(
        () => undefined,
        (error: unknown) => error,
      ),
    ),
  );
  expect(errors).toContainEqual(
    expect.objectContaining({
      code: "BACKEND_UNAVAILABLE",
      outcome: "not-applied",
      message: expect.stringContaining("max_connections"),
    }),
  );
  await Promise.all(providers.map((provider) => provider[Symbol.asyncDispose]()));
});

test("the role's default timeouts end neither waits nor leases", async () => {
  await server.query("CREATE ROLE hasty LOGIN");
  const wanted = "'statement_timeout', 'lock_timeout', 'idle_session_timeout'";
  const names = await server.query(`SELECT name FROM pg_settings WHERE name IN (${wanted})`);
  for (const { name } of names) {
    // The idle timeout also applies between the login and the provider's first statement.
    const timeoutMs = name === "idle_session_timeout" ? 1_500 : 150;
    await server.query(`ALTER ROLE hasty SET ${name} = ${timeoutMs}`);
  }
  const { host, port } = server;
  const connection = { host, port, user: "hasty", database: "postgres" };
  await using holder = postgres({ connection });
  await using waiter = postgres({ connection });
  const held = await take(holder, request("patient"));
  const { signal } = new AbortController();
  const waiting = waiter.enqueue({ ...request("patient"), signal });
  await until("it has waited longer than the statement and lock timeouts", async () => {
    const [row] = await server.query(
      "SELECT max(now() - query_start) > interval '450 ms' AS over FROM pg_stat_activity " +
        "WHERE usename = 'hasty' AND wait_event_type = 'Lock'",
    );
    return row?.["over"] === true;
  });
  await until("the holder has been idle for longer than the idle timeout", async () => {
    const rows = await server.query(
      "SELECT FROM pg_stat_activity JOIN pg_locks USING (pid) WHERE usename = 'hasty' " +
        "AND locktype = 'advisory' AND state = 'idle' AND now() - state_change > interval '1800 ms'",
    );
    return rows.length > 0;
  });
  const { name, holderId, ttlMs } = held;
  expect(await holder.release({ name, holderId, ttlMs, inDoubt: false })).toBe("released");
  expect((await waiting).granted).toBe(true);
});
