import { createLocks } from "@holdfast/core";
import { startEtcd, startEtcdProxy, until } from "@holdfast/test-servers";
import { expect, test } from "vitest";
import { etcd } from "../src/index.ts";
import { EtcdContents } from "./etcd-contents.ts";
import { releaseLock, request, take } from "./requests.ts";
import { shortTimerClock } from "./short-timer-clock.ts";

test("G-02 G-07 through a proxy, each deletion is reported immediately for the right lock", async () => {
  await using server = await startEtcd();
  await using proxy = await startEtcdProxy(server);
  await using provider = etcd({ hosts: `${proxy.host}:${proxy.port}`, clock: shortTimerClock() });
  const lost: string[] = [];
  provider.onLoss(({ name }) => lost.push(name));
  const held = ["a", "b", "c"].map((name) => request(name, { ttlMs: 64_000 }));
  for (const each of held) await take(provider, each);
  await provider.renew(held);
  const contents = new EtcdContents(server);
  // The proxy adds one watcher of its own.
  await until("all are watched", async () => (await contents.watchers()) > held.length);
  for (const each of held) {
    // With this TTL and clock, the waiter never polls.
    const next = request(each.name, { ttlMs: 64_000 });
    const granted = provider.enqueue({ ...next, signal: new AbortController().signal });
    await until("it waits", async () => (await provider.inspect(each.name)).waiters === 1);
    expect(await releaseLock(provider, each)).toBe("released");
    await granted;
    expect(await releaseLock(provider, next)).toBe("released");
  }
  expect(lost).toEqual([]);
  const broken = request("d");
  await take(provider, broken);
  await provider.renew([broken]);
  await contents.deleteKeysOf("d");
  await until("the loss is told", () => lost.length > 0);
  expect(lost).toEqual(["d"]);
});

test("G-01 through a proxy, a lock leaves its lease only after an election", async () => {
  await using server = await startEtcd();
  await using proxy = await startEtcdProxy(server);
  const provider = etcd({ hosts: `${proxy.host}:${proxy.port}` });
  await using locks = createLocks({ provider, ttlMs: 120_000 });
  const contents = new EtcdContents(server);
  const oldLeaseIds = await locks.using("a", () => contents.leaseIds());
  expect(oldLeaseIds).toHaveLength(1);
  await server.kill();
  await server.restart({ keepData: true });
  await until("it responds", () => locks.inspect("a").then(Boolean, () => false), 60_000);
  const lease = await locks.acquire("a");
  await contents.revokeRemaining(oldLeaseIds);
  expect(await lease.release()).toBe("released");
});
