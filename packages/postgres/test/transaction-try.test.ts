import { createLocks } from "@holdfast/core";
import { type PostgresServer, startPostgres } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { postgres, tryWithTransactionLock, withTransactionLock } from "../src/index.ts";
import { advisoryLocks } from "./harness.ts";
import { faultOf, request } from "./requests.ts";

type Client = Awaited<ReturnType<PostgresServer["connect"]>>;

let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres();
});

afterAll(() => server.stop());

async function connect(begin = "BEGIN"): Promise<Client> {
  const client = await server.connect();
  onTestFinished(async () => {
    await client.query("ROLLBACK");
    await client.end();
  });
  await client.query(begin);
  return client;
}

const work = (): string => "done";

test("G-01 tryWithTransactionLock runs or skips the work with one statement", async () => {
  const [first, second] = [await connect(), await connect()];
  const queries = [vi.spyOn(first, "query"), vi.spyOn(second, "query")];
  expect(await tryWithTransactionLock(first, "a", work)).toEqual({ ran: true, value: "done" });
  expect(await tryWithTransactionLock(second, "a", work)).toEqual({ ran: false });
  for (const query of queries) expect(query).toHaveBeenCalledTimes(1);
  await first.query("COMMIT");
  expect(await tryWithTransactionLock(second, "a", work)).toMatchObject({ ran: true });
});

test("shared attempts coexist, and exclude an exclusive attempt", async () => {
  for (const client of [await connect(), await connect()]) {
    const result = await tryWithTransactionLock(client, "a", work, { shared: true });
    expect(result.ran).toBe(true);
  }
  expect(await tryWithTransactionLock(await connect(), "a", work)).toEqual({ ran: false });
});

test("G-09 an attempt on several names takes all of them or none", async () => {
  const [holder, client] = [await connect(), await connect()];
  const key = BigInt;
  await withTransactionLock(holder, "2", work, { key });
  expect(await tryWithTransactionLock(client, ["1", "2"], work, { key })).toEqual({ ran: false });
  expect(await advisoryLocks(server)).toHaveLength(1);
  expect(await tryWithTransactionLock(client, ["1", "3"], work, { key })).toMatchObject({
    ran: true,
  });
  expect(await advisoryLocks(server)).toHaveLength(3);
});

test.each([
  ["outside a transaction", "SELECT"],
  ["in REPEATABLE READ", "BEGIN ISOLATION LEVEL REPEATABLE READ"],
])("G-01 an attempt %s is rejected in both query protocols", async (_where, begin) => {
  const client = await connect(begin);
  const extended = { query: (text: string) => client.query({ text, name: crypto.randomUUID() }) };
  for (const each of [client, extended]) {
    for (const names of ["a", ["a", "b"]]) {
      const error = await faultOf(tryWithTransactionLock(each, names, work));
      expect(error.code).toBe("CONFIG_INVALID");
    }
  }
});

test("an attempt rejects waitMs", async () => {
  const attempt = tryWithTransactionLock(await connect(), "a", work, { waitMs: 5 } as object);
  await expect(attempt).rejects.toThrow("does not wait");
});

test.each([
  [7, 42],
  [-2_147_483_648, -1],
  [0, 2_147_483_647],
])("G-01 the key [%i, %i] is the lock of pg_advisory_lock(a, b)", async (high, low) => {
  const options = { key: () => [high, low] as const };
  const [other, client] = [await connect(), await connect()];
  const isFree = async (): Promise<unknown> =>
    (await other.query("SELECT pg_try_advisory_xact_lock($1, $2) AS free", [high, low])).rows[0]
      ?.free;
  for (const lock of [
    () => withTransactionLock(client, "a", isFree, options),
    () => withTransactionLock(client, "a", isFree, { ...options, waitMs: 5_000 }),
    () =>
      tryWithTransactionLock(client, "a", isFree, options).then(
        (result) => !result.ran || result.value,
      ),
  ]) {
    expect(await lock()).toBe(false);
    await client.query("COMMIT; BEGIN");
  }
  expect(await isFree()).toBe(true);
  expect(await tryWithTransactionLock(client, "a", work, options)).toEqual({ ran: false });
  const timeout = await faultOf(withTransactionLock(client, "a", work, { ...options, waitMs: 0 }));
  expect(timeout).toMatchObject({ code: "WAIT_TIMEOUT", lockName: "a" });
});

test("G-01 a key from hashtext() excludes a program that locks hashtext(name)", async () => {
  const [other, client] = [await connect(), await connect()];
  await other.query("SELECT pg_advisory_xact_lock(hashtext('outbox'))");
  const { rows } = await client.query("SELECT hashtext($1) AS hash", ["outbox"]);
  const key = () => BigInt(String(rows[0]?.hash));
  expect(await tryWithTransactionLock(client, "outbox", work, { key })).toEqual({ ran: false });
});

test("G-01 a lease and a transaction lock on a long name exclude each other", async () => {
  const name = "n".repeat(1_000);
  await using locks = createLocks({ provider: postgres({ url: server.url }) });
  const client = await connect();
  const result = await locks.using(name, () => tryWithTransactionLock(client, name, work));
  expect(result).toEqual({ ran: false });
  expect(await withTransactionLock(client, name, () => locks.tryAcquire(name))).toBeUndefined();
});

test("a key function need not accept the shortened form of a long name", async () => {
  const key = (name: string) => BigInt(name.split("/").at(-1) ?? "");
  await withTransactionLock(await connect(), `${"n".repeat(300)}/42`, work, { key });
  expect(await advisoryLocks(server)).toHaveLength(1);
});

test("a pair and a bigint with the same bits are two locks", async () => {
  const key = (name: string) => (name === "pair" ? ([0, 5] as const) : 5n);
  await withTransactionLock(await connect(), ["pair", "single", "pair"], work, { key });
  expect(await advisoryLocks(server)).toHaveLength(2);
});

test.each([[[1]], [[1, 2, 3]], [[1, 2 ** 31]], [[1.5, 2]], [[1n, 2n]], [5]])(
  "the key %s is CONFIG_INVALID",
  async (value) => {
    const attempt = withTransactionLock(await connect(), "a", work, { key: () => value as never });
    await expect(attempt).rejects.toThrow("two signed 32-bit numbers");
  },
);

test("postgres() rejects a pair, and names the alternative", async () => {
  await using provider = postgres({ url: server.url, key: () => [1, 2] as never });
  await expect(async () => provider.tryAcquire(request("a"))).rejects.toThrow(
    "only transaction locks",
  );
});

test("SERIALIZABLE warns once, unless allSerializable is set", async () => {
  // The warning is once per process, and other test files use this level too.
  vi.resetModules();
  const fresh = await import("../src/transaction/transaction-lock.ts");
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  const client = await connect("BEGIN ISOLATION LEVEL SERIALIZABLE");
  await fresh.withTransactionLock(await connect(), "other", work);
  await fresh.withTransactionLock(client, "a", work, { allSerializable: true });
  expect(warn).not.toHaveBeenCalled();
  await fresh.tryWithTransactionLock(client, "a", work);
  expect(warn.mock.calls[0]?.[1]).toMatchObject({ code: "HOLDFAST_SERIALIZABLE" });
  await fresh.withTransactionLock(client, "a", work);
  expect(warn).toHaveBeenCalledTimes(1);
});
