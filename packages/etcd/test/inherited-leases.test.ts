import {
  bridge,
  createLocks,
  type LockProvider,
  memory,
  quorum,
  systemClock,
} from "@holdfast/core";
import { type EtcdCluster, type EtcdServer, startEtcdCluster, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { type EtcdOptions, etcd } from "../src/index.ts";
import { leaderOf, transferLeadership } from "./elections.ts";
import { EtcdContents } from "./etcd-contents.ts";
import {
  delayNext,
  GatedClient,
  isDeletion,
  isMove,
  isRead,
  nextResponse,
} from "./gated-client.ts";
import { faultOf, releaseLock, request, take } from "./requests.ts";

/** No lease is renewed or expires during a test. Like the default, this TTL is rounded up by 60%. */
const TTL_MS = 160_000;
const COMMAND_TIMEOUT_MS = 60_000;

let cluster: EtcdCluster;
let server: EtcdServer;
let contents: EtcdContents;

beforeAll(async () => {
  // With the default timeout, a busy machine could cause further elections.
  cluster = await startEtcdCluster(3, { args: ["--election-timeout", "5000"] });
  server = await leaderOf(cluster);
  contents = new EtcdContents(server);
});
afterAll(() => cluster?.stop());

/** Returns locks that have been used once, and therefore have a shared etcd lease. */
async function usedLocks(provider: LockProvider) {
  const locks = createLocks({ provider, ttlMs: TTL_MS });
  onTestFinished(() => locks[Symbol.asyncDispose]());
  await locks.using("earlier", () => undefined);
  return locks;
}

async function open(options: Pick<EtcdOptions, "commandTimeoutMs"> = {}) {
  const client = new GatedClient(server.url);
  onTestFinished(() => client.close());
  const provider = etcd({ client, commandTimeoutMs: COMMAND_TIMEOUT_MS, ...options });
  return { client, provider, locks: await usedLocks(provider) };
}

/** Holds an election. The returned function revokes the leases of the earlier term. */
async function elect(): Promise<() => Promise<void>> {
  const ids = await contents.leaseIds();
  expect(ids).not.toEqual([]);
  await transferLeadership(cluster);
  return () => contents.revokeRemaining(ids);
}

function untilKeyCount(count: number): Promise<void> {
  return until(`etcd has ${count} keys`, async () => (await contents.keys()).length === count);
}

const KINDS = [
  ["a mutex", {}],
  ["a read lock", { shared: true }],
  ["a semaphore", { atMost: 2 }],
] as const;

describe("G-01 a lock that is granted after an election survives the revocation of older leases", () => {
  test.each(KINDS)("for an attempt on %s", async (_, options) => {
    const { locks } = await open();
    const revokeOlder = await elect();
    const lease = await locks.tryAcquire("a", options);
    await revokeOlder();
    await lease?.renew();
    expect(await lease?.release()).toBe("released");
  });

  test.each([
    ...KINDS,
    ["an unrenewed lock", { renew: false }],
    ["a lock with a dedicated lease", { ttlMs: 300_000 }],
  ] as const)("for a waiter on %s, which keeps its position", async (_, options) => {
    const [holder, first, second] = [await open(), await open(), await open()];
    const held = await holder.locks.acquire("a");
    const firstWait = first.locks.acquire("a", options);
    await untilKeyCount(2);
    const secondWait = second.locks.acquire("a");
    await untilKeyCount(3);
    const revokeOlder = await elect();
    await held.release();
    const lease = await firstWait;
    expect(lease.validForMs).toBeGreaterThan(TTL_MS * 0.9);
    await revokeOlder();
    expect(await lease.release()).toBe("released");
    await using next = await secondWait;
    expect(next.fencingToken).toBeGreaterThan(lease.fencingToken ?? Number.NaN);
  });

  test("for a set", async () => {
    const { locks } = await open();
    const revokeOlder = await elect();
    await locks.usingAll(["a", "b"], async () => {
      await revokeOlder();
      expect(await contents.keys()).toHaveLength(2);
    });
  });

  const side = (prefix: string) => etcd({ hosts: server.url, prefix });

  test.each([
    ["a bridge from etcd", 1, () => bridge({ id: "move", from: side("old"), to: memory() })],
    [
      "a bridge to etcd",
      1,
      () => bridge({ id: "move", from: memory(), to: side("new"), switchStore: memory() }),
    ],
    ["a quorum", 2, () => quorum(["x", "y", "z"].map(side), { fencing: false, ttlMsMax: TTL_MS })],
  ])("on %s", async (_, keyCountMin, create) => {
    const locks = await usedLocks(create());
    await untilKeyCount(0);
    const revokeOlder = await elect();
    await using lease = await locks.acquire("a");
    await revokeOlder();
    expect((await contents.keys()).length).toBeGreaterThanOrEqual(keyCountMin);
    await lease.renew();
  });
});

test("an election costs one move and two leases, and leaves held locks where they are", async () => {
  const { client, locks } = await open();
  await using held = await locks.acquire("held");
  const sent: string[] = [];
  client.onGrant = () => void sent.push("lease");
  client.onTxn = (txn) => void sent.push(isMove(txn) ? "move" : "txn");
  const requestsOfAcquire = async (): Promise<string[]> => {
    sent.length = 0;
    return await locks.using("a", () => [...sent]);
  };
  expect(await requestsOfAcquire()).toEqual(["txn"]);
  await elect();
  expect(await requestsOfAcquire()).toEqual(["txn", "lease", "move"]);
  expect(await requestsOfAcquire()).toEqual(["lease", "txn"]);
  expect(await requestsOfAcquire()).toEqual(["txn"]);
  await held.renew();
  expect(sent).not.toContain("move");
});

describe("during the move to a new lease", () => {
  test.each(KINDS)(
    "G-01 an attempt on %s starts again if its key is revoked",
    async (_, options) => {
      const { client, locks } = await open();
      const revokeOlder = await elect();
      const moving = delayNext(client, "beforeTxn", isMove);
      const attempt = locks.tryAcquire("a", options);
      const move = await moving;
      await revokeOlder();
      await move.deliver();
      expect(await (await attempt)?.release()).toBe("released");
    },
  );

  test("G-01 a waiter whose key is revoked queues behind the next holder", async () => {
    const [rival, { client, locks }] = [await open(), await open()];
    const first = await rival.locks.acquire("a");
    const waiting = locks.acquire("a");
    await untilKeyCount(2);
    const revokeOlder = await elect();
    const moving = delayNext(client, "beforeTxn", isMove);
    await first.release();
    const move = await moving;
    await revokeOlder();
    const second = await rival.locks.acquire("a");
    await move.deliver();
    await untilKeyCount(2);
    await second.release();
    await using lease = await waiting;
    expect(lease.fencingToken).toBeGreaterThan(second.fencingToken ?? Number.NaN);
  });

  test("G-01 a second election does not leave the lock on an inherited lease", async () => {
    const { client, locks } = await open();
    await elect();
    const moving = delayNext(client, "beforeTxn", isMove);
    const attempt = locks.tryAcquire("a");
    const move = await moving;
    const revokeOlder = await elect();
    await move.deliver();
    const lease = await attempt;
    await revokeOlder();
    expect(await lease?.release()).toBe("released");
  });

  describe.each([
    ["request", "beforeTxn"],
    ["response", "onTxn"],
  ] as const)("while its %s is delayed", (_, gate) => {
    test("G-06 an abort leaves no key, and the move does not affect the next holder", async () => {
      const { client, locks } = await open();
      await elect();
      const controller = new AbortController();
      const moving = delayNext(client, gate, isMove);
      const failing = faultOf(locks.acquire("a", { signal: controller.signal }));
      const move = await moving;
      controller.abort();
      expect(await failing).toMatchObject({ code: "ABORTED" });
      await untilKeyCount(0);
      const next = await locks.acquire("a");
      await move.deliver();
      await next.renew();
      expect(await next.release()).toBe("released");
    });

    test("G-18 an attempt is repeated after a timeout", async () => {
      const { client, locks } = await open({ commandTimeoutMs: 2_000 });
      const revokeOlder = await elect();
      const moving = delayNext(client, gate, isMove);
      const lease = await locks.tryAcquire("a");
      await (await moving).deliver();
      await revokeOlder();
      expect(await lease?.release()).toBe("released");
      expect(await contents.keys()).toEqual([]);
    });
  });

  test("G-09 an abort revokes the new lease if the key has already moved to it", async () => {
    const { client, locks } = await open();
    await elect();
    const controller = new AbortController();
    const moving = delayNext(client, "onTxn", isMove);
    const failing = faultOf(locks.acquire("a", { signal: controller.signal }));
    const move = await moving;
    const deleting = nextResponse(client, isDeletion);
    controller.abort();
    await Promise.all([failing, deleting]);
    const id = String(move.txn.success?.[0]?.request_put?.lease);
    expect(await contents.leaseIds()).toContain(id);
    await move.deliver();
    await until("the lease is revoked", async () => !(await contents.leaseIds()).includes(id));
  });

  test("G-06 a NOSPACE alarm fails a waiter with its cause and leaves no key, also after a long wait", async () => {
    let skippedMs = 0;
    const clock = { ...systemClock, monotonicMs: () => systemClock.monotonicMs() + skippedMs };
    const holder = await open();
    // The circuit breaker of a supplied client would delay the cleanup.
    const locks = await usedLocks(etcd({ hosts: server.url, clock }));
    const held = await holder.locks.acquire("a");
    await until("earlier watches have ended", async () => (await contents.watchers()) === 0);
    const failing = faultOf(locks.acquire("a"));
    await until("it waits", async () => (await contents.watchers()) > 0);
    // After a minute, another call makes the provider forget that the waiter's request was answered.
    skippedMs = 61_000;
    await locks.using("other", () => undefined);
    await elect();
    const alarm = (action: string) =>
      server.ask("/v3/maintenance/alarm", { action, memberID: 0, alarm: "NOSPACE" });
    await alarm("ACTIVATE");
    onTestFinished(async () => void (await alarm("DEACTIVATE")));
    await held.release();
    expect(await failing).toMatchObject({
      code: "BACKEND_REJECTED",
      lockName: "a",
      message: expect.stringContaining("NOSPACE"),
    });
    await untilKeyCount(0);
  });
});

describe("G-01 a copy of a request gets the same grant after an election", () => {
  const SEMAPHORE = { share: { atMost: 2, units: 1 } };

  test.each([
    ["a mutex", {}],
    ["a semaphore", SEMAPHORE],
  ])("on %s, also if its response follows the move", async (_, more) => {
    const { client, provider } = await open();
    const revokeOlder = await elect();
    const asked = request("a", { ttlMs: TTL_MS, ...more });
    const writing = delayNext(client, "onTxn", (txn) => !isRead(txn));
    const slow = take(provider, asked);
    const write = await writing;
    const { fencingToken } = await take(provider, asked);
    await write.deliver();
    expect(await slow).toMatchObject({ fencingToken });
    expect(await take(provider, asked)).toMatchObject({ fencingToken });
    await revokeOlder();
    expect(await releaseLock(provider, asked)).toBe("released");
  });

  test("if it reads its position after the move", async () => {
    const { client, provider } = await open();
    const asked = request("a", { ttlMs: TTL_MS, ...SEMAPHORE });
    const { fencingToken } = await take(provider, asked);
    await elect();
    const reading = delayNext(client, "beforeTxn", isRead);
    const slow = take(provider, asked);
    const read = await reading;
    await take(provider, asked);
    await read.deliver();
    expect(await slow).toMatchObject({ fencingToken });
    expect(await releaseLock(provider, asked)).toBe("released");
  });
});

test("G-01 a copy of a request also stays with a key that an extension has moved", async () => {
  const { provider } = await open();
  const asked = request("a", { ttlMs: TTL_MS });
  const { fencingToken } = await take(provider, asked);
  await provider.renew([{ ...asked, ttlMs: 2 * TTL_MS }]);
  expect(await take(provider, asked)).toMatchObject({ fencingToken });
  expect(await releaseLock(provider, asked)).toBe("released");
});
