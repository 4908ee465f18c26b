import { createLocks } from "@holdfast/core";
import { type EtcdServer, startEtcd, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { etcd } from "../src/index.ts";
import { EtcdContents } from "./etcd-contents.ts";
import { openOn, releaseLock, request, take } from "./requests.ts";

let server: EtcdServer;

beforeAll(async () => {
  server = await startEtcd();
});

afterAll(() => server.stop());

test("G-13 inspect counts shared holders, and breakLock ends holders but not waiters", async () => {
  await using locks = createLocks({ provider: etcd({ hosts: server.url }) });
  await using other = createLocks({ provider: etcd({ hosts: server.url }) });
  const readers = [
    await locks.acquire("a", { shared: true }),
    await other.acquire("a", { shared: true }),
  ];
  // A writer behind a reader of its own instance would wait locally.
  await using third = createLocks({ provider: etcd({ hosts: server.url }) });
  const writing = third.acquire("a");
  await expect.poll(() => locks.inspect("a")).toMatchObject({ units: 2, waiters: 1 });
  const reading = locks.acquire("a", { shared: true });
  await expect.poll(() => locks.inspect("a")).toMatchObject({ units: 2, waiters: 2 });
  expect(await locks.breakLock("a", { any: true })).toBe(true);
  const writer = await writing;
  for (const reader of readers) {
    await expect(reader.renew()).rejects.toMatchObject({ code: "LEASE_LOST" });
  }
  expect(await locks.tryAcquire("a", { shared: true })).toBeUndefined();
  await writer.release();
  await (await reading).release();
  expect(await locks.inspect("a")).toMatchObject({ held: false });
});

test("G-13 three of twenty concurrent requests get the three permits, and the rest leave nothing", async () => {
  await using provider = openOn(server);
  await using other = openOn(server);
  const share = { atMost: 3, units: 1 };
  const requests = Array.from({ length: 20 }, () => request("places", { share }));
  const answers = await Promise.all(
    requests.map((asked, at) => (at % 2 === 0 ? provider : other).tryAcquire(asked)),
  );
  expect(answers.filter(({ granted }) => granted)).toHaveLength(3);
  const keys = await new EtcdContents(server).keys();
  expect(keys.filter((key) => key.includes("/places/"))).toHaveLength(3);
  expect(await provider.inspect("places")).toMatchObject({ units: 3, waiters: 0 });
});

test.each([2, Number.POSITIVE_INFINITY])(
  "a permit out of %d that another process adopted does not block the next local request",
  async (atMost) => {
    await using giver = openOn(server);
    await using taker = openOn(server);
    const share = { atMost, units: 1 };
    const asked = request("adopted", { share, ttlMs: 2_000 });
    const { sentAtMs, validMs } = await take(giver, asked);
    await until("the giver has let go of it", async () => {
      expect((await taker.renew([asked]))[0]).toMatchObject({ status: "renewed" });
      const busy = request("b", { ttlMs: 2_000 });
      await take(giver, busy);
      await releaseLock(giver, busy);
      return giver.clock.monotonicMs() > sentAtMs + 1.5 * validMs;
    });
    const next = request("adopted", { share });
    await take(giver, next);
    expect(await taker.inspect("adopted")).toMatchObject({ units: 2 });
    expect(await releaseLock(giver, next)).toBe("released");
    expect(await releaseLock(taker, asked)).toBe("released");
  },
);

test("G-07 a free permit wakes only the waiter that can take it", async () => {
  const contents = new EtcdContents(server);
  const many = Array.from({ length: 3 }, () => createLocks({ provider: openOn(server, 10_000) }));
  const callCount = async () => contents.answeredCalls("Txn");
  const before = await callCount();
  const turns = many.flatMap((locks) =>
    Array.from({ length: 20 }, () => locks.using("crowd", async () => undefined, { atMost: 5 })),
  );
  await Promise.all(turns);
  const perTurn = ((await callCount()) - before) / turns.length;
  expect(perTurn).toBeLessThan(15);
  await Promise.all(many.map((locks) => locks.close()));
});
