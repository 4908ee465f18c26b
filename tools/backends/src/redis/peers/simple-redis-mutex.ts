import type { ReleaseFunc } from "simple-redis-mutex";
import {
  LEASE_TTL_MS,
  type LockClient,
  requireUrl,
  type Strategy,
  type Target,
} from "../../bench/strategy.ts";
import { reportToStderr } from "../raw-node-redis.ts";

/** The polling interval of a waiter that misses a release message. */
const POLLING_INTERVAL_MS_DEFAULT = 10_000;
const POLLING_INTERVAL_MS_TUNED = 100;

/**
 * The simple-redis-mutex package, on node-redis. A release is published, and all waiters retry. Tokens come from one
 * counter after the lock is acquired, so a holder that pauses in between can get a larger token than its successor.
 * Tuned: the fallback polling interval is 100 ms instead of 10 s.
 */
export const simpleRedisMutex: readonly Strategy[] = [
  strategy("simple-redis-mutex", "default settings", POLLING_INTERVAL_MS_DEFAULT),
  strategy("simple-redis-mutex-tuned", "tuned", POLLING_INTERVAL_MS_TUNED),
];

function strategy(id: string, how: string, pollingInterval: number): Strategy {
  return {
    id,
    about: `package simple-redis-mutex 3.0, with node-redis, ${how}`,
    isPeer: true,
    backend: "redis",
    abilities: {
      fencing: true,
      waitsWithoutPolling: true,
      lossSignal: false,
      renewal: false,
      fairness: false,
      quorum: false,
    },
    comparedWith: ["raw-node-redis"],
    waits: true,
    hazard: "writes keys without the benchmark's prefix",
    packageName: "simple-redis-mutex",
    open: (target) => open(target, pollingInterval),
  };
}

async function open(target: Target, pollingInterval: number): Promise<LockClient<ReleaseFunc>> {
  const { createClient } = await import("redis");
  const { lock } = await import("simple-redis-mutex");
  const client = createClient({ url: requireUrl(target) });
  client.on("error", reportToStderr);
  await client.connect();
  const limit = target.waitMs && { failAfter: target.waitMs };
  return {
    acquire: (name, { ttlMs = LEASE_TTL_MS } = {}) =>
      lock(client, name, { timeout: ttlMs, pollingInterval, ...limit }),
    release: (_name, releaseLock) => releaseLock(),
    token: ({ fencingToken }) => BigInt(fencingToken),
    // Closing the client also closes the package's subscriber.
    close: () => client.close(),
  };
}
