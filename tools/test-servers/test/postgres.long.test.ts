import { existsSync, readFileSync } from "node:fs";
import pg from "pg";
import { describe, expect, onTestFinished, test } from "vitest";
import { launchServer } from "../src/harness/launch-server.ts";
import { startFaultProxy, startPostgres, until } from "../src/index.ts";
import { postgresPlan } from "../src/postgres/plan.ts";
import { isAlive } from "./is-alive.ts";
import { postgresSource } from "./sources.ts";

const SHARED_MEMORY_LIST = "/proc/sysvipc/shm";

/** The pids that created this machine's System V shared memory segments. Empty without `/proc`. */
function sharedMemoryCreators(): readonly number[] {
  if (!existsSync(SHARED_MEMORY_LIST)) return [];
  const [, ...rows] = readFileSync(SHARED_MEMORY_LIST, "utf8").trim().split("\n");
  return rows.map((row) => Number(row.trim().split(/\s+/)[4]));
}

describe.runIf(postgresSource)("startPostgres", () => {
  test("a server responds at its address and reports its version", async () => {
    await using server = await startPostgres();
    expect(server.url).toBe(`postgres://postgres@127.0.0.1:${server.port}/postgres`);
    expect(await server.query("SELECT $1::int AS number", [7])).toEqual([{ number: 7 }]);
    expect(await server.version()).toMatch(/^\d+\.\d+$/);
    expect(server.pid).toBeGreaterThan(1);
  });

  test("a driver connects with only the URL and has all privileges", async () => {
    await using server = await startPostgres();
    const driver = new pg.Client({ connectionString: server.url });
    await driver.connect();
    await driver.query("CREATE ROLE app LOGIN");
    await driver.end();
    const [row] = await server.query("SELECT count(*) FROM pg_roles WHERE rolname = 'app'");
    expect(row).toEqual({ count: "1" });
  });

  test("settings reach the server, and fsync is off by default", async () => {
    await using fast = await startPostgres({ settings: { max_connections: "17" } });
    expect(await fast.query("SHOW max_connections")).toEqual([{ max_connections: "17" }]);
    expect(await fast.query("SHOW fsync")).toEqual([{ fsync: "off" }]);
    await using durable = await startPostgres({ settings: { fsync: "on" } });
    expect(await durable.query("SHOW fsync")).toEqual([{ fsync: "on" }]);
  });

  test("an invalid setting is reported with the server's message", async () => {
    await expect(startPostgres({ settings: { no_such_setting: "1" } })).rejects.toThrow(
      /postgres exited during startup:[\s\S]*no_such_setting/,
    );
  });

  test("a failed statement rejects with the server's message", async () => {
    await using server = await startPostgres();
    await expect(server.query("SELECT 1 / 0")).rejects.toThrow("division by zero");
  });
});

describe.runIf(postgresSource)("faults of a Postgres server", () => {
  test("a killed server ends its sessions, and a restart keeps what was committed", async () => {
    await using server = await startPostgres();
    const { url, pid } = server;
    const client = await server.connect();
    await client.query("CREATE TABLE kept AS SELECT 1 AS number");
    await client.query("SELECT pg_advisory_lock(1)");
    await server.kill();
    expect(server.pid).toBeUndefined();
    await expect(client.query("SELECT 1")).rejects.toThrow();
    await expect(server.query("SELECT 1")).rejects.toThrow();
    await server.restart({ keepData: true });
    expect(server.url).toBe(url);
    expect(server.pid).not.toBe(pid);
    expect(await server.query("SELECT number FROM kept")).toEqual([{ number: 1 }]);
    // The advisory lock ended with its session.
    expect(await server.query("SELECT pg_try_advisory_lock(1) AS free")).toEqual([{ free: true }]);
  });

  test("a busy session does not survive a kill", async () => {
    await using server = await startPostgres();
    const client = await server.connect();
    const slow = client.query("SELECT pg_sleep(600)");
    const settled = expect(slow).rejects.toThrow();
    await until("the query is running", async () => {
      const rows = await server.query(
        "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'",
      );
      return rows.length === 1;
    });
    await server.kill();
    await settled;
    await server.restart({ keepData: true });
  });

  test("a paused server responds to neither existing nor new sessions until it resumes", async () => {
    await using server = await startPostgres();
    const client = await server.connect();
    // Only queries have a short timeout, because connecting to a healthy server can take longer.
    const impatient = new pg.Client({ connectionString: server.url, query_timeout: 300 });
    impatient.on("error", () => {});
    await impatient.connect();
    await server.pause();
    await expect(impatient.query("SELECT 1")).rejects.toThrow(/timeout/i);
    await expect(server.connect(300)).rejects.toThrow(/timeout/i);
    const inFlight = client.query("SELECT 2 AS number");
    await server.resume();
    expect((await inFlight).rows).toEqual([{ number: 2 }]);
    await Promise.all([client.end(), impatient.end()]);
  });

  test("a restart with keepData: false deletes all tables", async () => {
    await using server = await startPostgres();
    await server.query("CREATE TABLE gone ()");
    await server.restart({ keepData: false });
    await expect(server.query("SELECT * FROM gone")).rejects.toThrow(/does not exist/);
  });

  test("a fault proxy can hold the server's reply", async () => {
    await using server = await startPostgres();
    await using proxy = await startFaultProxy({ target: server });
    const client = new pg.Client({ connectionString: server.url, port: proxy.port });
    await client.connect();
    proxy.hold("to-client");
    const held = client.query("CREATE TABLE done ()");
    await until("the table exists", async () => {
      return (await server.query("SELECT to_regclass('done') AS name"))[0]?.["name"] === "done";
    });
    proxy.deliver("to-client");
    await held;
    await client.end();
  });

  test("a stopped server leaves no process, no data and no shared memory", async () => {
    const server = await startPostgres();
    const { pid, dataDir } = server;
    if (dataDir !== undefined && existsSync(SHARED_MEMORY_LIST)) {
      expect(sharedMemoryCreators()).toContain(pid);
    }
    await server.pause();
    await server.stop();
    if (dataDir !== undefined) {
      expect(isAlive(pid)).toBe(false);
      expect(sharedMemoryCreators()).not.toContain(pid);
      expect(existsSync(dataDir)).toBe(false);
    }
    await server.stop();
    await expect(server.restart({ keepData: true })).rejects.toThrow(/stopped permanently/);
  });

  // On Linux, they are only shared memory. On macOS, the same shutdown also removes semaphores.
  test.for([false, true])(
    "at stop(), the server itself frees its System V resources (paused: %s)",
    async (isPaused, { skip }) => {
      skip(
        postgresSource !== "local" || !existsSync(SHARED_MEMORY_LIST),
        "needs a local server on Linux",
      );
      const server = await launchServer({ ...postgresPlan({}), discard: () => {} });
      onTestFinished(() => server.stop());
      const { pid } = server;
      expect(sharedMemoryCreators()).toContain(pid);
      if (isPaused) await server.pause();
      await server.stop();
      expect(sharedMemoryCreators()).not.toContain(pid);
    },
  );

  test("kill() is a crash, in which the server frees nothing", async ({ skip }) => {
    skip(postgresSource !== "local", "needs a local server");
    await using server = await startPostgres();
    await server.kill();
    expect(existsSync(`${server.dataDir}/postmaster.pid`)).toBe(true);
  });
});
