import { expectExclusion, findingsOf, locksOn } from "@holdfast/table-tests";
import { startMongodb } from "@holdfast/test-servers";
import { MongoClient } from "mongodb";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { mongodb } from "../src/index.ts";

const set = await startMongodb({ memberCount: 3 });
afterAll(() => set.stop());
const connect = () => locksOn(mongodb({ url: `${set.url}&w=1` }));

async function secondaries() {
  const primary = await set.primary();
  return set.members.filter((member) => member !== primary);
}

test("a secondary grants nothing", async () => {
  const [{ url } = expect.fail()] = await secondaries();
  await expect(locksOn(mongodb({ url })).tryAcquire("job")).rejects.toThrow("not the primary");
  expect(await findingsOf(mongodb({ url }))).toContain("error: the server is not the primary");
});

test("a primary grants nothing until a majority has the write", async () => {
  const members = await secondaries();
  await Promise.all(members.map((member) => member.command({ fsync: 1, lock: true })));
  try {
    await expect(connect().tryAcquire("minority")).rejects.toMatchObject({
      code: "BACKEND_UNAVAILABLE",
    });
  } finally {
    await Promise.all(members.map((member) => member.command({ fsyncUnlock: 1 })));
  }
});

test("G-14 writes that wait for a majority end on the server and leave a shared pool usable", async () => {
  const client = new MongoClient(set.url, { maxPoolSize: 3, waitQueueTimeoutMS: 1_000 });
  onTestFinished(() => client.close());
  const locks = locksOn(mongodb({ client, commandTimeoutMs: 200, connectTimeoutMs: 1_000 }));
  await locks.using("stuck", () => undefined);
  const members = await secondaries();
  await Promise.all(members.map((member) => member.command({ fsync: 1, lock: true })));
  try {
    for (let count = 0; count < 20; count += 1) {
      // Alternates between a single write and a batch.
      const names = [`stuck/${count}`, `stuck/${count}/too`].slice(count % 2);
      await Promise.allSettled(names.map((name) => locks.tryAcquire(name)));
      const filter = {
        currentOp: 1,
        active: true,
        "command.writeConcern.w": "majority",
        ns: /^app\./,
      };
      const { inprog } = await client.db("admin").command(filter);
      expect(inprog.length).toBeLessThanOrEqual(2);
    }
  } finally {
    await Promise.all(members.map((member) => member.command({ fsyncUnlock: 1 })));
  }
});

test.each(["steps down", "is killed"])(
  "locks and token order survive when the primary %s",
  async (event) => {
    const other = connect();
    const lease = await connect().acquire(event, { ttlMs: 120_000 });
    const primary = await set.primary();
    await Promise.all([
      expectExclusion([connect(), connect()], 40),
      event === "is killed" ? primary.kill() : primary.command({ replSetStepDown: 15 }),
    ]);
    expect(await set.primary()).not.toBe(primary);
    expect(await other.tryAcquire(event)).toBeUndefined();
    await expect.poll(() => lease.renew(), { timeout: 20_000 }).toBeGreaterThan(0);
    expect(await lease.release()).toBe("released");
    expect((await other.acquire(event)).fencingToken).toBeGreaterThan(lease.fencingToken);
  },
);
