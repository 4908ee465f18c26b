import { createLocks, LockError } from "@holdfast/core";
import {
  type EtcdServer,
  type FaultProxy,
  startEtcd,
  startFaultProxy,
  until,
} from "@holdfast/test-servers";
import { Etcd3 } from "etcd3";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { type EtcdProvider, etcd } from "../src/index.ts";
import { EtcdContents } from "./etcd-contents.ts";
import { faultOf, openOn, releaseLock, request, take } from "./requests.ts";
import { shortTimerClock } from "./short-timer-clock.ts";

const COMMAND_TIMEOUT_MS = 300;
/** The timeout of tests that wait for a lease to expire. */
const EXPIRY_MS_MAX = 20_000;

let server: EtcdServer;
let contents: EtcdContents;
let proxy: FaultProxy;
let provider: EtcdProvider;
let direct: EtcdProvider;

/** Opens a provider on the proxy whose waiters cannot make up for a missed wake-up by polling. */
function openWithoutPolls(): EtcdProvider {
  const hosts = `${proxy.host}:${proxy.port}`;
  return etcd({ hosts, commandTimeoutMs: 10_000, clock: shortTimerClock() });
}

beforeEach(async () => {
  server = await startEtcd();
  contents = new EtcdContents(server);
  proxy = await startFaultProxy({ target: server });
  provider = openOn(proxy, COMMAND_TIMEOUT_MS);
  direct = openOn(server);
  // Connect and create the lease for this TTL class, so that the next call is a single transaction.
  await until("a lock could be taken and given back", () => isWarm(provider));
});

afterEach(async () => {
  await provider[Symbol.asyncDispose]();
  await direct[Symbol.asyncDispose]();
  await proxy.close();
  await server.stop();
});

/** The first requests can time out on a loaded machine. */
async function isWarm(which: EtcdProvider): Promise<boolean> {
  const warm = request("warm");
  const isTaken = await which.tryAcquire(warm).then(
    ({ granted }) => granted,
    () => false,
  );
  return (await releaseLock(which, warm, !isTaken)) === "released";
}

test(
  "G-02 G-01 a partitioned holder is notified before another client can acquire the lock",
  async () => {
    const locks = createLocks({ provider: openOn(proxy, COMMAND_TIMEOUT_MS) });
    const lease = await locks.acquire("a", { ttlMs: 2_000 });
    const events: string[] = [];
    lease.signal.addEventListener("abort", () => events.push("told"));
    proxy.blackHole();
    const asked = { ...request("a"), signal: new AbortController().signal };
    await direct.enqueue(asked);
    events.push("granted to another");
    expect(events).toEqual(["told", "granted to another"]);
    expect(LockError.is(lease.signal.reason) && lease.signal.reason.code).toBe("LEASE_LOST");
    expect(await releaseLock(direct, asked)).toBe("released");
    await proxy.heal();
    await locks.close();
  },
  EXPIRY_MS_MAX,
);

test("G-06 an in-doubt release cleans up an acquire whose response was lost", async () => {
  proxy.drop("to-client");
  const asked = request("a");
  expect(await faultOf(provider.tryAcquire(asked))).toMatchObject({
    code: "BACKEND_UNAVAILABLE",
    outcome: "unknown",
    lockName: "a",
  });
  await until("the acquire is applied", async () => (await direct.inspect("a")).held);
  await proxy.heal();
  await until("the release is answered", async () => {
    return (await releaseLock(provider, asked, true)) !== "unknown";
  });
  expect(await direct.inspect("a")).toMatchObject({ held: false });
  await until("its lease and tombstone are gone", async () => {
    return (await contents.keys()).length === 0 && (await contents.leases()).length === 0;
  });
});

test("G-02 a supplied client's resent release is not reported as a loss, but a deleted key is", async () => {
  const client = new Etcd3({ hosts: `${proxy.host}:${proxy.port}` });
  onTestFinished(() => client.close());
  await using locks = createLocks({ provider: etcd({ client, commandTimeoutMs: 10_000 }) });
  const broken = await locks.acquire("broken");
  await direct.breakLock("broken", { incarnation: "any" });
  expect(await broken.release()).toBe("absent");

  const lease = await locks.acquire("a");
  proxy.drop("to-client");
  const releasing = lease.release();
  await until("the key is deleted", async () => !(await direct.inspect("a")).held);
  await until("the response is lost", () => proxy.traffic("to-client").lostBytes > 0);
  await proxy.heal();
  expect(await releasing).toBe("unknown");
});

test("G-06 if the lease grant times out, the lock request is never sent", async () => {
  proxy.drop("to-client");
  const asked = request("a", { ttlMs: 2_000 });
  expect(await faultOf(provider.tryAcquire(asked))).toMatchObject({
    code: "BACKEND_UNAVAILABLE",
    outcome: "not-applied",
    lockName: "a",
  });
  await proxy.heal();
  expect(await contents.keys()).toEqual([]);
});

test("G-09 a dedicated lease expires if its grant gets no response", async () => {
  await using patient = openOn(proxy, 10_000);
  const warm = request("warm");
  await take(patient, warm);
  const before = await contents.leases();
  const own = async (): Promise<readonly string[]> =>
    (await contents.leases()).filter((lease) => !before.includes(lease));
  proxy.drop("to-client");
  const asking = faultOf(patient.tryAcquire(request("a", { ttlMs: 5_000, renewable: false })));
  await until("it is granted", async () => (await own()).length === 1);
  await until("the answer is lost", () => proxy.traffic("to-client").lostBytes > 0);
  await proxy.heal();
  expect(await asking).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "not-applied" });
  await until("it has expired", async () => (await own()).length === 0);
  await releaseLock(patient, warm);
});

test("G-06 a response that arrived during a process pause is not a timeout", async () => {
  await using hasty = openOn(server, 1_000);
  const warm = request("warm");
  await take(hasty, warm);
  const asked = request("a");
  const asking = hasty.tryAcquire(asked);
  // Let the call start, then block all I/O until it has timed out.
  await new Promise((resolve) => setImmediate(resolve));
  const endMs = performance.now() + 1_500;
  while (performance.now() < endMs);
  expect(await asking).toMatchObject({ granted: true });
  expect(await releaseLock(hasty, asked)).toBe("released");
  expect(await releaseLock(hasty, warm)).toBe("released");
});

test("G-09 a waiter that aborts while joining the queue leaves no watcher", async () => {
  await using patient = openOn(proxy, 10_000);
  expect(await isWarm(patient)).toBe(true);
  const [held, other] = [request("a"), request("b")];
  await take(direct, held);
  await take(direct, other);
  const before = await contents.answeredCalls("Txn");
  proxy.hold("to-client");
  const leaving = new AbortController();
  const asked = { ...request("a"), signal: leaving.signal };
  const left = faultOf(patient.enqueue(asked));
  await until("it has joined", async () => (await contents.answeredCalls("Txn")) > before);
  leaving.abort();
  expect(await left).toMatchObject({ code: "ABORTED", outcome: "unknown" });
  proxy.deliver("to-client");
  expect(await releaseLock(patient, asked, true)).toBe("released");
  const next = { ...request("b"), signal: new AbortController().signal };
  const waiting = patient.enqueue(next);
  await until("the next one watches", async () => (await contents.watchers()) > 0);
  expect(await contents.watchers()).toBe(1);
  expect(await releaseLock(direct, held)).toBe("released");
  expect(await releaseLock(direct, other)).toBe("released");
  await waiting;
  expect(await releaseLock(patient, next)).toBe("released");
});

test("G-06 an acquire that arrives after its release takes no lock, because its etcd lease has ended", async () => {
  proxy.hold("to-server");
  const asked = request("a");
  expect(await faultOf(provider.tryAcquire(asked))).toMatchObject({ outcome: "unknown" });
  expect(await releaseLock(provider, asked, true)).toBe("unknown");
  expect(await releaseLock(direct, asked, true)).toBe("absent");
  proxy.deliver("to-server");
  await until("the release is answered", async () => {
    return (await releaseLock(provider, asked, true)) !== "unknown";
  });
  expect(await direct.inspect("a")).toMatchObject({ held: false });
  const next = request("a");
  await take(direct, next);
  expect(await releaseLock(direct, next)).toBe("released");
});

test("G-06 an acquire that arrives after its release was confirmed takes no lock", async () => {
  await until("a lock could be taken and given back", () => isWarm(direct));
  proxy.hold("to-server");
  const asked = request("a");
  const fault = faultOf(provider.tryAcquire(asked));
  await until("it is on its way", () => proxy.traffic("to-server").waitingBytes > 0);
  expect(await releaseLock(direct, asked, true)).toBe("absent");
  proxy.deliver("to-server");
  await fault;
  expect(await direct.inspect("a")).toMatchObject({ held: false });
  await until("a later call is answered", async () => {
    return (await releaseLock(provider, asked, true)) === "absent";
  });
});

test("G-07 a disconnected watcher misses no wake-up", async () => {
  await using patient = openWithoutPolls();
  const held = request("a");
  await take(direct, held);
  const asked = { ...request("a", { ttlMs: 60_000 }), signal: new AbortController().signal };
  const waiting = patient.enqueue(asked);
  await until("it waits", async () => (await contents.watchers()) === 1);
  proxy.reset();
  await releaseLock(direct, held);
  await waiting;
  expect(await releaseLock(patient, asked)).toBe("released");
});

test("G-07 a waiter polls if its watcher delivers no events", async () => {
  await using patient = openOn(proxy, 10_000);
  const held = request("a");
  await take(direct, held);
  const asked = { ...request("a", { ttlMs: 4_000 }), signal: new AbortController().signal };
  const waiting = patient.enqueue(asked);
  await until("it waits", async () => (await contents.watchers()) === 1);
  proxy.drop("to-client");
  await releaseLock(direct, held);
  await until("a look was lost", () => proxy.traffic("to-client").lostBytes > 0);
  await proxy.heal();
  await waiting;
  expect(await releaseLock(patient, asked)).toBe("released");
});

test("G-07 compaction during a wait loses no wake-up", async () => {
  await using patient = openWithoutPolls();
  const held = request("a");
  await take(direct, held);
  const asked = { ...request("a", { ttlMs: 60_000 }), signal: new AbortController().signal };
  const waiting = patient.enqueue(asked);
  await until("it waits", async () => (await contents.watchers()) === 1);
  // Disconnect during the deletion and compaction, so that the next watcher starts at a compacted revision.
  proxy.hold("to-server");
  proxy.reset();
  await releaseLock(direct, held);
  const { header } = await server.ask("/v3/kv/range", { key: "AA==" });
  const { revision } = header as { readonly revision: string };
  await server.ask("/v3/kv/compaction", { revision, physical: true });
  await proxy.heal();
  await waiting;
  expect(await releaseLock(patient, asked)).toBe("released");
});

test(
  "G-01 a waiter whose lease expired during a partition rejoins instead of holding the lock",
  async () => {
    const held = request("a", { ttlMs: 64_000 });
    await take(direct, held);
    const asked = { ...request("a", { ttlMs: 2_000 }), signal: new AbortController().signal };
    const waiting = provider.enqueue(asked).catch((error: unknown) => error);
    await until("it waits", async () => (await contents.watchers()) === 1);
    proxy.blackHole();
    await until("its key is gone", async () => (await direct.inspect("a")).waiters === 0);
    await proxy.heal();
    await releaseLock(direct, held);
    const end = await waiting;
    // The waiter may fail or rejoin. Either way, its result must match the server's state.
    if (end instanceof Error) expect(end).toMatchObject({ outcome: "unknown" });
    else expect(await direct.inspect("a")).toMatchObject({ held: true });
    await until("the release is answered", async () => {
      return (await releaseLock(provider, asked, true)) !== "unknown";
    });
    expect(await direct.inspect("a")).toMatchObject({ held: false });
  },
  EXPIRY_MS_MAX,
);

test("nothing is sent while the server is down, so the outcome is not-applied", async () => {
  proxy.refuse();
  proxy.reset();
  const attempt = async (): Promise<LockError> => faultOf(provider.tryAcquire(request("a")));
  await until("it is known to be away", async () => (await attempt()).outcome === "not-applied");
  expect(await attempt()).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "not-applied" });
  await proxy.heal();
  const asked = request("a");
  await until("it is back", async () => {
    return await provider.tryAcquire(asked).then(
      ({ granted }) => granted,
      () => false,
    );
  });
  await releaseLock(provider, asked);
});

test("G-02 a renewal reports a deleted key as lost, and does not recreate it", async () => {
  await using patient = openOn(proxy, 10_000);
  const asked = request("a");
  await take(patient, asked);
  await contents.deleteKeysOf("a");
  expect((await patient.renew([asked]))[0]).toMatchObject({ status: "lost" });
  expect((await patient.renew([asked]))[0]).toMatchObject({ status: "lost" });
  expect(await contents.keys()).toEqual([]);
});
