import { expectExclusion, findingsOf, locksOn, testBehavior } from "@holdfast/table-tests";
import { startFaultProxy, until } from "@holdfast/test-servers";
import { MongoClient } from "mongodb";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { mongodb } from "../src/index.ts";
import { startSubject } from "./subject.ts";

const subject = await startSubject();
const url = subject.urlOf(subject.address);
afterAll(() => subject.stop());

test("a user-supplied client writes with majority concern whatever its settings are, and stays open", async () => {
  const client = new MongoClient(`${url}&w=0&readPreference=secondary`, {
    monitorCommands: true,
    useBigInt64: true,
  });
  onTestFinished(() => client.close());
  const concerns = new Set<string>();
  client.on("commandStarted", ({ commandName, command }) => {
    if (/findAndModify|update/.test(commandName))
      concerns.add(`${commandName} ${command["writeConcern"].w}`);
  });
  let isClosed = false;
  client.on("topologyClosed", () => {
    isClosed = true;
  });
  const locks = locksOn(mongodb({ client }));
  await expectExclusion([locks, locksOn(mongodb({ url }))]);
  await Promise.all([locks.acquire("one"), locks.acquire("two")]);
  await locks.close();
  expect([...concerns]).toEqual(["findAndModify majority", "update majority"]);
  expect(isClosed).toBe(false);
});

test("an exhausted client pool ends the lease before another client gets the lock", async () => {
  const client = new MongoClient(url, { maxPoolSize: 1 });
  onTestFinished(() => client.close());
  const lease = await locksOn(mongodb({ client })).acquire("starved", { ttlMs: 1_000 });
  const work = client.db("admin").command({ sleep: 1, millis: 3_000, lock: "none" });
  await locksOn(mongodb({ url })).acquire("starved");
  expect(() => lease.assertValid()).toThrow();
  await work;
});

test("doctor reports a collation that merges names", async () => {
  expect(await findingsOf(mongodb({ url }))).toBe("");
  const client = new MongoClient(url);
  onTestFinished(() => client.close());
  await client.db().createCollection("folded", { collation: { locale: "en", strength: 1 } });
  expect(await findingsOf(mongodb({ url: `${url}&collection=folded` }))).toContain("collation");
});

test.each([
  { maxPoolSize: 1, checkoutCount: 1, findings: /^warning: the client has maxPoolSize 1/ },
  { maxPoolSize: 2, checkoutCount: 1, findings: /^$/ },
  { maxPoolSize: 3, checkoutCount: 2, findings: /^$/ },
])(
  "G-14 blocked writes occupy $checkoutCount of $maxPoolSize sockets, and doctor warns if none is left",
  async ({ maxPoolSize, checkoutCount, findings }) => {
    const client = new MongoClient(url, { maxPoolSize });
    onTestFinished(() => client.close());
    expect(await findingsOf(mongodb({ client }))).toMatch(findings);
    const locks = locksOn(mongodb({ client, commandTimeoutMs: 200, connectTimeoutMs: 1_000 }));
    await until("a lock is granted", () => locks.using("small", () => true).catch(() => false));
    let usedCount = 0;
    const counts: number[] = [];
    client.on("connectionCheckedOut", () => counts.push(++usedCount));
    client.on("connectionCheckedIn", () => (usedCount -= 1));
    const unblock = await subject.blockWrites();
    onTestFinished(async () => void (await unblock()));
    await expect(locks.acquire(`small/${maxPoolSize}`, { waitMs: 2_000 })).rejects.toThrow();
    expect(Math.max(...counts)).toBe(checkoutCount);
  },
);

test("a capped collection is refused", async () => {
  const client = new MongoClient(url);
  onTestFinished(() => client.close());
  await client.db().createCollection("capped", { capped: true, size: 4_096 });
  const open = () => mongodb({ url, collection: "capped" });
  await expect(locksOn(open()).acquire("job")).rejects.toThrow("capped");
  expect(await findingsOf(open())).toContain("error: the lock collection is capped");
});

test("a client that its owner has closed is not connected again", async () => {
  const client = await MongoClient.connect(url);
  onTestFinished(() => client.close());
  const locks = locksOn(mongodb({ client }));
  await locks.ping();
  await client.close();
  const onOpening = vi.fn();
  client.on("topologyOpening", onOpening);
  await expect(locks.ping()).rejects.toThrow();
  await expect(locks.ping()).rejects.toMatchObject({ code: "PROVIDER_CLOSED" });
  expect(onOpening).not.toHaveBeenCalled();
  await client.connect();
  await locks.ping();
});

test("G-14 timed-out commands do not keep the sockets of a shared client occupied", async () => {
  const proxy = await startFaultProxy({ target: subject.address });
  onTestFinished(() => proxy.close());
  const client = new MongoClient(subject.urlOf(proxy), { maxPoolSize: 2 });
  onTestFinished(() => client.close());
  const locks = locksOn(mongodb({ client, commandTimeoutMs: 100, connectTimeoutMs: 300 }));
  let usedCount = 0;
  const counts: number[] = [];
  client.on("connectionCheckedOut", () => counts.push(++usedCount));
  client.on("connectionCheckedIn", () => (usedCount -= 1));
  proxy.drop("to-server", "unanswered");
  await expect.poll(() => locks.ping()).toBeUndefined();
  const names = [["unanswered"], ["unanswered/1", "unanswered/2"]];
  for (const batch of names) {
    await Promise.allSettled(batch.map((name) => locks.tryAcquire(name)));
    const count = counts.length;
    await until("the socket is replaced twice", () => counts.length >= count + 2, 10_000);
  }
  expect(Math.max(...counts)).toBe(1);
  await proxy.heal();
});

test("G-15 the provider replaces its own client after the server rejects the user", async () => {
  const locks = locksOn(mongodb({ url: `${url}&appName=rejected` }));
  await locks.ping();
  const admin = new MongoClient(url);
  onTestFinished(() => admin.close());
  const connectionIds = async (): Promise<number[]> => {
    const filter = { currentOp: 1, $all: true, appName: "rejected" };
    const { inprog } = await admin.db("admin").command(filter);
    return inprog.map(({ connectionId }: { connectionId: number }) => connectionId);
  };
  const before = await connectionIds();
  await admin.db("admin").command({
    configureFailPoint: "failCommand",
    mode: { times: 1 },
    data: { failCommands: ["aggregate"], errorCode: 13, appName: "rejected" },
  });
  await expect(locks.ping()).rejects.toMatchObject({ code: "BACKEND_REJECTED" });
  await locks.ping();
  expect(before).not.toEqual([]);
  await expect
    .poll(async () => (await connectionIds()).filter((id) => before.includes(id)), {
      timeout: 10_000,
    })
    .toEqual([]);
});

test("a wrong password is a permanent error", async () => {
  const locks = locksOn(mongodb({ url: url.replace("//", "//app:wrong@") }));
  await expect(locks.acquire("job")).rejects.toMatchObject({ code: "BACKEND_REJECTED" });
});

testBehavior(subject);
