import { createLocks, type LockManager } from "@holdfast/core";
import { type RedisServer, startRedisCluster, until } from "@holdfast/test-servers";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { silenceWarning } from "../../../test/support/spy-on-warnings.ts";
import { type RedisOptions, redis } from "../src/index.ts";
import { faultOf } from "./requests.ts";

const COUNTER = "holdfast:{a}:f";
/** A lease with this TTL is not renewed during a test, and a guard of the maximum length does not end. */
const LONG = { ttlMs: 600_000, restartGuardMs: 60_000 };
const GUARDED = /lost locks in a restart or failover, and grants none for another \d+ s/;

/** The only master of a cluster. */
let master: RedisServer;
let url: string;

beforeEach(async () => {
  silenceWarning("HOLDFAST_RESTART_GUARD");
  const cluster = await startRedisCluster({ masterCount: 1, isReplicated: false });
  master = await cluster.masterOf("{a}");
  url = `redis+cluster://${cluster.addresses}`;
  onTestFinished(() => cluster.stop());
});

function isUp(): Promise<unknown> {
  return until("the cluster is up", async () =>
    String(await master.command("CLUSTER", "INFO")).includes("cluster_state:ok"),
  );
}

function open({
  ttlMs,
  ...options
}: Pick<RedisOptions, "restartGuardMs" | "lockPrefix"> & {
  readonly ttlMs: number;
} = LONG): LockManager {
  const provider = redis({ url, ...options });
  const locks = createLocks({ provider, ttlMs });
  onTestFinished(async () => void (await locks.close()));
  return locks;
}

/** Starts a wait for the lock "a", and resolves once it is queued. */
async function queue(locks: LockManager, shared = false) {
  const granted = locks.acquire("a", { shared, waitMs: 60_000, unavailableMs: 120_000 });
  granted.catch(() => {});
  await until("it waits", async () => (await locks.inspect("a")).waiters === 1);
  return { granted };
}

/** Restarts the master with the data of its last SAVE. Its slots are in another file, which must stay. */
async function restart(): Promise<void> {
  await master.restart({ keepData: true });
  await isUp();
}

const isGuarded = async () => String(await master.command("GET", COUNTER))[0] === "0";

test("G-01 a waiter gets a lost lock only after its lease has ended", async () => {
  const settings = { ttlMs: 8_000, restartGuardMs: 8_000 };
  const lost = await open(settings).acquire("a", { renew: false });
  const { granted } = await queue(open(settings));
  await restart();
  const { fencingToken } = await granted;
  expect(lost.validForMs).toBe(0);
  expect(fencingToken).toBeGreaterThan(lost.fencingToken ?? 0n);
});

test.each([
  ["an exclusive lock", false],
  ["a read lock", true],
])("G-01 a waiter for %s guards only its name on an older snapshot", async (_name, shared) => {
  const holder = open();
  await holder.using("a", () => {});
  await master.command("SAVE");
  await holder.acquire("a");
  const waiter = open();
  await queue(waiter, shared);
  await restart();
  await until("the guard has started", isGuarded);
  expect((await faultOf(open().tryAcquire("a"))).message).toMatch(GUARDED);
  expect(await waiter.tryAcquire("b")).toBeDefined();
  expect(await master.command("PTTL", COUNTER)).toBeGreaterThan(LONG.restartGuardMs);
});

test("G-01 a lock that was held for longer than its counter lasts is guarded too", async () => {
  await open().acquire("a");
  await master.command("DEL", COUNTER);
  const waiter = open();
  await queue(waiter);
  await until("the counter is back", async () => (await master.command("EXISTS", COUNTER)) === 1);
  // The heartbeat's reply precedes this one.
  await waiter.ping();
  await restart();
  await until("the guard has started", isGuarded);
});

test.each([
  ["lacks the lock", true],
  ["has the lock", false],
])("G-01 a failover guards the name only after a loss: the replica %s", async (_name, isLost) => {
  const cluster = await startRedisCluster({ masterCount: 1 });
  onTestFinished(() => cluster.stop());
  url = `redis+cluster://${cluster.addresses}`;
  const old = await cluster.masterOf("{a}");
  master = await cluster.replicaOf(old);
  if (isLost) {
    // The replica can neither stay connected nor connect again.
    await old.command("ACL", "SETUSER", "default", "-psync", "-sync");
    await old.command("CLIENT", "KILL", "TYPE", "replica");
  }
  const lease = await open().acquire("a");
  const { granted } = await queue(open());
  if (!isLost) await until("it is replicated", async () => (await master.command("DBSIZE")) === 4);
  await old.kill();
  await master.command("CLUSTER", "FAILOVER", "TAKEOVER");
  if (isLost) await until("the guard has started", isGuarded);
  else await lease.release().then(() => granted);
  expect(await isGuarded()).toBe(isLost);
});

test("a restart that lost nothing starts no guard", async () => {
  const lease = await open().acquire("a");
  const waiter = open();
  const { granted } = await queue(waiter);
  await master.command("SAVE");
  await restart();
  await until("the waiter has reconnected", () =>
    waiter.inspect("a").then(
      () => true,
      () => false,
    ),
  );
  await lease.release();
  await granted;
  expect(await isGuarded()).toBe(false);
});

test("a flush starts no guard", async () => {
  await open().acquire("a");
  const { granted } = await queue(open());
  await master.command("FLUSHALL");
  await granted;
  expect(await isGuarded()).toBe(false);
});

test("doctor reports that lockPrefix disables the guard", async () => {
  const findings = await open({ ...LONG, lockPrefix: "lock:" }).doctor();
  expect(findings.map(({ what }) => what).join()).toContain("no restart guard with lockPrefix");
});
