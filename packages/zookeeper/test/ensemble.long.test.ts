import { setTimeout as sleep } from "node:timers/promises";
import { createLocks } from "@holdfast/core";
import { startZookeeperEnsemble, until, type ZookeeperServer } from "@holdfast/test-servers";
import { expect, test } from "vitest";
import { zookeeper } from "../src/index.ts";
import { hostOf, locksAt } from "./clients.ts";

const PARTITION_COUNT = Number(process.env["HOLDFAST_ZOOKEEPER_PARTITIONS"] ?? 4);
const HOLDER_COUNT = 3;
/** The worst case: the session lasts only two ticks, and is shorter than the TTL. */
const SHORT_SESSIONS = { tickTime: 1_000, maxSessionTimeout: 2_000, syncLimit: 20 };

test(
  "G-01 a lease ends before its session when the holder's follower is cut off from the leader",
  async ({ annotate }) => {
    await using ensemble = await startZookeeperEnsemble({ config: SHORT_SESSIONS });
    const marginsMs: number[] = [];
    for (let round = 0; round < PARTITION_COUNT; round += 1) {
      const leader = await ensemble.leader();
      const follower = ensemble.members.filter((member) => member !== leader)[
        round % 2
      ] as ZookeeperServer;
      const open = (server: ZookeeperServer) =>
        createLocks({ provider: zookeeper({ hosts: hostOf(server) }) });
      await using competitor = open(leader);
      const holders = Array.from({ length: HOLDER_COUNT }, () => open(follower));
      // Sessions of different ages are at different points of the heartbeat and ping cycles.
      for (const holder of holders) {
        await holder.inspect("warm-up");
        await sleep(Math.random() * 700);
      }
      const leases = await Promise.all(
        holders.map((holder, at) => holder.acquire(`${round}/${at}`)),
      );
      if (round % 4 >= 2) {
        await sleep(Math.random() * 700);
        // On a loaded machine, a lease this short can end before the partition.
        await Promise.allSettled(leases.map((lease) => lease.renew()));
      }
      const links = ensemble.linksOf(follower);
      for (const link of links) {
        link.hold("to-server");
        // In a one-way partition, the follower still receives pings and commits.
        if (round % 3 !== 2) link.hold("to-client");
      }
      await Promise.all(
        leases
          .filter((lease) => lease.validForMs > 0)
          .map(async (lease) => {
            const deadlineMs = performance.now() + lease.validForMs;
            await using next = await competitor.acquire(lease.name, { waitMs: 30_000 });
            marginsMs.push(performance.now() - deadlineMs);
            expect(lease.validForMs, `two holders in partition ${round + 1}`).toBe(0);
            expect(next.fencingToken).toBeGreaterThan(lease.fencingToken);
          }),
      );
      await Promise.all(links.map((link) => link.heal()));
      await Promise.all(holders.map((holder) => holder.close({ timeoutMs: 10 })));
    }
    expect(marginsMs.length).toBeGreaterThanOrEqual((PARTITION_COUNT * HOLDER_COUNT) / 2);
    await annotate(
      `${marginsMs.length} takeovers, at least ${Math.round(Math.min(...marginsMs))} ms after the deadline`,
    );
  },
  120_000 + PARTITION_COUNT * 15_000,
);

test("a holder and a waiter survive an election, and a server without a quorum reports that it is read-only", async () => {
  await using ensemble = await startZookeeperEnsemble({
    javaFlags: ["-Dreadonlymode.enabled=true"],
  });
  const leader = await ensemble.leader();
  const hosts = ensemble.members.map(hostOf);
  const [holder, waiter] = [locksAt(leader, { hosts }), locksAt(leader, { hosts })];
  const lease = await holder.acquire("job", { ttlMs: 60_000 });
  const waiting = waiter.acquire("job", { waitMs: 60_000, unavailableMs: 60_000 });
  await until("the waiter is queued", async () => (await holder.inspect("job")).waiters === 1);
  await leader.kill();
  await expect.poll(() => lease.renew(), { timeout: 40_000, interval: 200 }).toBeGreaterThan(0);
  expect(await lease.release()).toBe("released");
  await (await waiting).release();
  const token = await holder.using("job", ({ fencingToken }) => fencingToken);
  const epochOf = (fencingToken: bigint) => (fencingToken / 64n) >> 32n;
  expect(epochOf(token)).toBeGreaterThan(epochOf(lease.fencingToken));

  const [second, last] = ensemble.members.filter((member) => member !== leader) as [
    ZookeeperServer,
    ZookeeperServer,
  ];
  await second.kill();
  await expect.poll(() => last.mode(), { timeout: 40_000, interval: 200 }).toBe("read-only");
  await expect(locksAt(last, { hosts }).tryAcquire("job")).rejects.toMatchObject({
    code: "BACKEND_UNAVAILABLE",
    message: expect.stringContaining("read-only"),
  });
}, 180_000);
