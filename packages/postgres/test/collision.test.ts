import { createLocks } from "@holdfast/core";
import { type PostgresServer, startPostgres, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { advisoryLocks } from "./harness.ts";

/** Finding a real collision takes about five billion attempts, so the mock maps every name to one key. */
vi.doMock("../src/protocol/lock-key.ts", async (importOriginal) => ({
  ...(await importOriginal<object>()),
  advisoryKey: () => "-42",
}));
/** Test files share a module cache, so reset it before and after this file. */
vi.resetModules();
const { faultOf, releaseLock, providerOf, request, take, waiting } = await import("./requests.ts");

let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres();
});

afterAll(async () => {
  vi.doUnmock("../src/protocol/lock-key.ts");
  vi.resetModules();
  await server.stop();
});

test("G-01 G-11 names with one key exclude each other, in a process and between two", async () => {
  await using provider = providerOf(server);
  await using other = providerOf(server);
  const one = request("one");
  await take(provider, one);
  const held = { granted: false, why: "held" };
  expect(await provider.tryAcquire(request("two"))).toEqual(held);
  expect(await other.tryAcquire(request("two"))).toEqual(held);
  expect(await advisoryLocks(server)).toHaveLength(1);
  // The holder still has the lock: it was neither reacquired on the same session nor released.
  expect(await provider.renew([one])).toMatchObject([{ status: "renewed" }]);
  expect(await releaseLock(provider, one)).toBe("released");
  expect(await releaseLock(other, await take(other, request("two")))).toBe("released");
});

test("G-05 releasing a name does not release another name with the same key", async () => {
  await using provider = providerOf(server);
  const one = request("one");
  await take(provider, one);
  const foreign = { ...one, name: "two", inDoubt: false };
  expect(await provider.release(foreign)).toBe("absent");
  expect(await provider.renew([foreign])).toMatchObject([{ status: "lost" }]);
  expect(await advisoryLocks(server)).toHaveLength(1);
  expect(await releaseLock(provider, one)).toBe("released");
});

test("G-07 G-09 a name waits for another name with the same key, and leaves nothing behind", async () => {
  await using provider = providerOf(server);
  const locks = createLocks({ provider });
  const one = await locks.acquire("one");
  const two = locks.acquire("two");
  const [asked, controller] = waiting("three");
  const aborted = faultOf(provider.enqueue(asked));
  const waits = () => server.query("SELECT FROM pg_locks WHERE NOT granted");
  await until("both wait", async () => (await waits()).length === 2);
  controller.abort();
  expect((await aborted).code).toBe("ABORTED");
  expect(await one.release()).toBe("released");
  const lease = await two;
  expect(lease.fencingToken).toBeGreaterThan(one.fencingToken ?? 0n);
  expect(await lease.release()).toBe("released");
  await until("nothing is left", async () => (await advisoryLocks(server)).length === 0);
  await locks.close();
});
