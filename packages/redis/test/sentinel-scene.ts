import { createLocks, type LockManager } from "@holdfast/core";
import type { RedisSentinels } from "@holdfast/test-servers";
import { expect } from "vitest";
import { type RedisOptions, redis } from "../src/index.ts";
import { Load } from "./load.ts";

/** Returns the Sentinel URL of this deployment. */
export function sentinelUrl({ sentinels, name }: RedisSentinels): string {
  return `redis+sentinel://${sentinels.map(({ host, port }) => `${host}:${port}`).join(",")}/${name}`;
}

/**
 * Runs a workload through a master crash and a manual failover, and asserts progress and increasing tokens. Mutual
 * exclusion is asserted only with `replicas`, because otherwise a failover can admit two holders.
 */
export async function outliveFailovers(
  watched: RedisSentinels,
  optionsOf: () => RedisOptions,
): Promise<void> {
  // After an earlier test's failover, the old master may not be a replica yet, and the sentinels may disagree.
  await watched.whole();
  const lockRequest = [optionsOf(), optionsOf()];
  const everybody: readonly LockManager[] = lockRequest.map((options) =>
    createLocks({ provider: redis(options), ttlMs: 2_000 }),
  );
  const load = new Load(everybody, ["a", "b", "c"]);
  await load.goesOn();
  const first = await watched.master();
  await first.kill();
  await watched.successorOf(first);
  await load.goesOn();
  await first.restart({ keepData: false });
  // Until the old master has rejoined, the sentinels can undo a promotion, and then report a replica as the master.
  await watched.whole();
  await watched.failOver();
  await load.goesOn();
  await load.end();
  for (const locks of everybody) await locks.close();
  const isKept = lockRequest.every(({ replicas = 0 }) => replicas > 0);
  expect(load.problems.filter((problem) => isKept || problem.includes("after"))).toEqual([]);
}
