import { createLocks, quorum } from "@holdfast/core";
import { type RedisServer, startRedis } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { redis } from "../src/index.ts";

let server: RedisServer;

beforeAll(async () => {
  server = await startRedis();
});

afterAll(() => server.stop());

function locksOf(description: string) {
  return createLocks({ provider: redis({ url: server.url }), description });
}

test("G-13 inspect reports the units and holders, and breakLock ends them all", async () => {
  await using locks = locksOf("a reader");
  await using other = locksOf("another");
  const writer = await other.acquire("a");
  const waiting = locks.acquire("a", { atMost: 5, units: 2 });
  await expect.poll(async () => (await other.inspect("a")).waiters).toBe(1);
  await writer.release();
  const first = await waiting;
  await other.acquire("a", { shared: true });
  await expect
    .poll(() => other.inspect("a"))
    .toMatchObject({ held: true, units: 3, description: "a reader", waiters: 0 });
  const { incarnation = "" } = await other.inspect("a");
  expect(await other.breakLock("a", { incarnation })).toBe(true);
  await expect(first.renew()).rejects.toMatchObject({ code: "LEASE_LOST" });
  expect(await other.inspect("a")).toMatchObject({ held: false });
});

test("G-07 waiting readers are admitted together, although the writer's release grants the lock to only one", async () => {
  await using locks = locksOf("readers");
  await using other = locksOf("a writer");
  const writer = await other.acquire("b");
  const waiting = Array.from({ length: 20 }, () => locks.acquire("b", { shared: true }));
  await expect.poll(async () => (await other.inspect("b")).waiters).toBe(20);
  await writer.release();
  const leases = await Promise.all(waiting);
  expect(await other.inspect("b")).toMatchObject({ units: 20 });
  await Promise.all(leases.map((lease) => lease.release()));
  expect(await server.command("KEYS", "*{b}*")).toEqual([]);
});

test.each([
  ["shared", { shared: true }],
  ["shared and not renewed", { shared: true, renew: false }],
  ["exclusive and not renewed", { renew: false }],
] as const)(
  "a minimum hold replaces the TTL when the lock is %s, also in a quorum",
  async (title, options) => {
    const member = redis({ url: server.url });
    for (const provider of [redis({ url: server.url }), quorum([member], { restartGuardMs: 0 })]) {
      await using locks = createLocks({ provider });
      for (const minHoldMs of [4_000, 30_000]) {
        const name = `${title} ${provider.name} ${minHoldMs}`;
        const startMs = performance.now();
        await locks.using(name, () => {}, { ...options, minHoldMs });
        const remainingMs = Number(await server.command("PTTL", `holdfast:{${name}}`));
        expect(remainingMs).toBeLessThan(minHoldMs + 500);
        expect(remainingMs + performance.now() - startMs).toBeGreaterThan(minHoldMs - 5);
      }
    }
  },
);

test("G-01 one reader's minimum hold does not shorten the lock of another", async () => {
  await using locks = locksOf("a reader");
  await using other = locksOf("another");
  await other.acquire("c", { shared: true, ttlMs: 60_000 });
  await locks.using("c", () => {}, { shared: true, minHoldMs: 1_000 });
  for (const key of ["holdfast:{c}", "holdfast:{c}:s"]) {
    expect(await server.command("PTTL", key)).toBeGreaterThan(30_000);
  }
});

test("G-01 a release behind more expired permits than it can remove keeps the other readers", async () => {
  await using locks = locksOf("a reader");
  await using other = locksOf("another");
  await other.acquire("e", { shared: true });
  const leaving = await locks.acquire("e", { shared: true });
  const expired = Array.from({ length: 10_001 }, (_, at) => ["1", `crashed-${at}`]);
  await server.command("ZADD", "holdfast:{e}:s", ...expired.flat());
  expect(await leaving.release()).toBe("released");
  expect(await locks.tryAcquire("e")).toBeUndefined();
});

test("G-07 a request for many permits is not overtaken, and a lower limit counts all holders", async () => {
  await using small = locksOf("small");
  await using large = locksOf("large");
  const held = await small.acquire("d", { atMost: 4, units: 2 });
  expect(await large.tryAcquire("d", { atMost: 2 })).toBeUndefined();
  const waiting = large.acquire("d", { atMost: 4, units: 3 });
  await expect.poll(async () => (await small.inspect("d")).waiters).toBe(1);
  expect(await small.tryAcquire("d", { atMost: 4 })).toBeUndefined();
  await held.release();
  await waiting;
  expect(await small.inspect("d")).toMatchObject({ units: 3 });
});
