import { createLocks } from "@holdfast/core";
import { Stopwatch, startEtcdCluster, until } from "@holdfast/test-servers";
import { expect, onTestFinished, test } from "vitest";
import { etcd } from "../src/index.ts";
import { leaderOf, successorOf, untilServing } from "./elections.ts";
import { EtcdContents } from "./etcd-contents.ts";

/** The default TTL, as etcd rounds it. */
const LEASE_TTL_MS = 16_000;
const NOTICE_MS_MAX = 1_000;
const TEST_MS_MAX = 120_000;

const KINDS = Object.entries({
  mutex: {},
  reader: { shared: true },
  semaphore: { atMost: 2 },
  unrenewed: { renew: false, ttlMs: TEST_MS_MAX },
});

test(
  "G-01 G-02 G-04 a paused leader that continues ends only locks of its own term, whose holders are notified",
  async () => {
    const cluster = await startEtcdCluster(3);
    onTestFinished(() => cluster.stop());
    const paused = await leaderOf(cluster);
    const followers = cluster.members.filter((member) => member !== paused);
    const open = () => {
      const locks = createLocks({ provider: etcd({ hosts: followers.map(({ url }) => url) }) });
      onTestFinished(() => locks[Symbol.asyncDispose]());
      return locks;
    };

    const holder = open();
    const older = await holder.acquire("older");
    // The first renewal starts the watch.
    await older.renew();
    const idlers = KINDS.map(async ([kind, options]) => {
      const [locks, name] = [open(), `idle/${kind}`];
      const earlierToken = await locks.using(name, (lease) => lease.fencingToken);
      return async () => ({ earlierToken, lease: await locks.acquire(name, options) });
    });
    const waiters = KINDS.map(async ([kind, options]) => {
      const name = `waiting/${kind}`;
      const blocker = await holder.acquire(name);
      const waiting = open().acquire(name, options);
      await until("it waits", async () => (await holder.inspect(name)).waiters === 1);
      return async () => {
        await blocker.release();
        return { earlierToken: blocker.fencingToken, lease: await waiting };
      };
    });
    const acquirers = await Promise.all([...idlers, ...waiters]);
    const oldLeaseIds = await new EtcdContents(paused).leaseIds();

    await paused.pause();
    const expiredAtMs = performance.now() + LEASE_TTL_MS;
    const contents = new EtcdContents(await successorOf(cluster, paused));
    for (const follower of followers) await untilServing(follower);
    const granted = await Promise.all(acquirers.map((acquire) => acquire()));
    await until("its leases have expired", () => performance.now() > expiredAtMs, TEST_MS_MAX);
    // No renewal is due for five seconds, so only the watch can report the loss in time.
    await older.renew();

    await paused.resume();
    const revoking = untilServing(paused).then(() => contents.revokeRemaining(oldLeaseIds));
    await until(
      "the older lock is revoked",
      async () => !(await holder.inspect("older")).held,
      TEST_MS_MAX,
    );
    using stopwatch = new Stopwatch();
    await until("its holder is notified", () => older.signal.aborted);
    expect(stopwatch.runningMs).toBeLessThan(NOTICE_MS_MAX);
    await revoking;

    for (const { earlierToken, lease } of granted) {
      expect(lease.fencingToken, lease.name).toBeGreaterThan(earlierToken);
      expect(lease.signal.aborted, lease.name).toBe(false);
      expect(await lease.release(), lease.name).toBe("released");
    }
    await using next = await open().acquire("older");
    expect(next.fencingToken).toBeGreaterThan(older.fencingToken);
  },
  TEST_MS_MAX,
);
