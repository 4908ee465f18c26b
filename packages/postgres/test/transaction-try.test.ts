import { AsyncLocalStorage } from "node:async_hooks";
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

test.each([
  ["simple", {}, 1],
  ["extended", {}, 2],
  ["simple", { waitMs: 60_000 }, 3],
])(
  "a wait in the %s protocol with %j sends %i statements, and does not read pg_locks",
  async (protocol, options, count) => {
    const client = await connect();
    const query = vi.fn((text: string) =>
      client.query(protocol === "simple" ? { text } : { text, name: crypto.randomUUID() }),
    );
    await withTransactionLock({ query }, ["a", "b"], work, options);
    expect(await advisoryLocks(server)).toHaveLength(2);
    expect(query).toHaveBeenCalledTimes(count);
    expect(query.mock.calls.join()).not.toMatch(/pg_locks|pg_lock_status/);
  },
);

test("G-01 a server whose clock has not advanced still tells a transaction from none", async () => {
  const stopped = (client: Client) => ({
    query: (text: string) =>
      client.query(text.replace(/(clock|statement)_timestamp/g, "transaction_timestamp")),
  });
  expect(await withTransactionLock(stopped(await connect()), "a", work)).toBe("done");
  const outside = withTransactionLock(stopped(await connect("SELECT")), "b", work);
  expect((await faultOf(outside)).code).toBe("CONFIG_INVALID");
});

test.each([{ waitMs: 50 }, { waitMs: 50, signal: new AbortController().signal }])(
  "G-01 parallel waits with %j each get their own outcome, and leave the transaction usable",
  async (options) => {
    const [other, client] = [
      await connect(),
      await connect("BEGIN; SET LOCAL lock_timeout = '77s'"),
    ];
    await withTransactionLock(other, "held", work);
    for (const each of [other, client])
      await withTransactionLock(each, "read", work, { shared: true });
    // Each call has a client object of its own.
    const wrap = () => ({ query: (text: string) => client.query(text) });
    const wait = (names: string[], shared = false) =>
      withTransactionLock(wrap(), names, work, { ...options, shared }).catch((error) => error.code);
    const outcomes = await Promise.all([
      wait(["read"]),
      wait(["1"]),
      wait(["2", "held"]),
      wait(["read", "3"], true),
      tryWithTransactionLock(wrap(), ["held", "4"], work),
      withTransactionLock(wrap(), "5", work),
    ]);
    expect(outcomes).toEqual([
      "WAIT_TIMEOUT",
      "done",
      "WAIT_TIMEOUT",
      "done",
      { ran: false },
      "done",
    ]);
    const { rows } = await client.query(`SELECT current_setting('lock_timeout') AS timeout,
      current_setting('holdfast.slices') || current_setting('holdfast.outcomes') AS leftovers`);
    expect(rows).toEqual([{ timeout: "77s", leftovers: "" }]);
    const isFree = async (name: string, shared = false) =>
      (await tryWithTransactionLock(other, name, work, { shared })).ran;
    expect([await isFree("2"), await isFree("3", true), await isFree("4")]).toEqual([
      true,
      true,
      true,
    ]);
    expect([await isFree("1", true), await isFree("3"), await isFree("5")]).toEqual([
      false,
      false,
      false,
    ]);
  },
);

test("transactions behind one client object do not wait for each other's calls", async () => {
  const [first, second] = [await connect(), await connect()];
  const current = new AsyncLocalStorage<Client>();
  const manager = { query: (text: string) => (current.getStore() as Client).query(text) };
  const lock = (client: Client, name: string) =>
    current.run(client, () => withTransactionLock(manager, name, work, { waitMs: 60_000 }));
  await lock(first, "a");
  const waiting = lock(second, "a");
  await lock(first, "b");
  await first.query("COMMIT");
  expect(await waiting).toBe("done");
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
])("G-01 a call %s is rejected in both query protocols", async (_where, begin) => {
  const client = await connect(begin);
  const extended = { query: (text: string) => client.query({ text, name: crypto.randomUUID() }) };
  for (const each of [client, extended]) {
    for (const names of ["a", ["a", "b"]]) {
      const error = await faultOf(tryWithTransactionLock(each, names, work));
      expect(error.code).toBe("CONFIG_INVALID");
      expect((await faultOf(withTransactionLock(each, names, work))).code).toBe("CONFIG_INVALID");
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
