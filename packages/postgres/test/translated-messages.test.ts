import { createLocks } from "@holdfast/core";
import { type PostgresServer, startPostgres } from "@holdfast/test-servers";
import pg from "pg";
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { postgres, postgresTable } from "../src/index.ts";

let server: PostgresServer;
let isTranslated = false;

beforeAll(async () => {
  // Russian translates both ERROR and FATAL. LANGUAGE needs no installed locale, but is ignored in the locale C.
  vi.stubEnv("LANGUAGE", "ru");
  const settings = process.platform === "linux" ? { lc_messages: "C.UTF-8" } : {};
  server = await startPostgres({ settings, isLocalOnly: true }).finally(() => vi.unstubAllEnvs());
  await server.query("CREATE DATABASE closed");
  await server.query(`CREATE ROLE app LOGIN; GRANT CREATE ON SCHEMA public TO app;
    REVOKE CONNECT ON DATABASE closed FROM PUBLIC`);
  const admin = new pg.Client(server.url);
  await admin.connect();
  isTranslated = (await admin.query("SELECT 1/0").catch((error) => error.severity)) !== "ERROR";
  await admin.end();
});
beforeEach((context) => context.skip(!isTranslated, "needs a server with translations"));
afterAll(() => server?.stop());

function urlOf(database: string): string {
  return server.url.replace("postgres@", "app@").replace(/postgres$/, database);
}

async function revoke(name: string): Promise<void> {
  await server.query(`REVOKE EXECUTE ON FUNCTION ${name} FROM PUBLIC`);
  onTestFinished(async () => {
    await server.query(`GRANT EXECUTE ON FUNCTION ${name} TO PUBLIC`);
  });
}

test("advisory locks work for a role that may not read the checkpoint", async () => {
  await revoke("pg_control_checkpoint");
  const provider = postgres({ url: urlOf("postgres"), commandTimeoutMs: 15_000 });
  await using locks = createLocks({ provider });
  expect(await locks.using("job", (lease) => lease.fencingToken)).toBeGreaterThan(0n);
});

test("the table recovers from an abandoned statement for a role that may not read the activity", async () => {
  await revoke("pg_stat_get_activity");
  const pool = new pg.Pool({ connectionString: urlOf("postgres") });
  onTestFinished(() => pool.end());
  let hangsOnce = false;
  let isDenied = false;
  const query = (text: string, values: string[]) => {
    isDenied ||= text.includes("pg_stat_get_activity");
    if (!hangsOnce) return pool.query(text, values);
    hangsOnce = false;
    return new Promise<never>(() => undefined);
  };
  const provider = postgresTable({ query, commandTimeoutMs: 300, connectTimeoutMs: 300 });
  await using locks = createLocks({ provider });
  await locks.using("before", () => undefined);
  hangsOnce = true;
  while (!isDenied) await locks.using("during", () => undefined);
  expect(await locks.using("after", () => "ran")).toBe("ran");
});

test.each([postgres, postgresTable])("a refused login is reported as such (%#)", async (create) => {
  await using locks = createLocks({ provider: create({ url: urlOf("closed") }) });
  await expect(locks.ping()).rejects.toThrow("grant it CONNECT on the database");
});
