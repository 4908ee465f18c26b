import type { Redis } from "ioredis";
import type { LockOptions, Mutex } from "redis-semaphore";
import {
  type AcquireOptions,
  LEASE_TTL_MS,
  type LockClient,
  type Strategy,
  type Target,
  WORKLOAD_PAUSE_MS,
} from "../../bench/strategy.ts";
import { type IoredisPeer, ioredisPeer } from "./ioredis-peer.ts";

/** The package's mutex, and the listener that its `onLockLost` option calls. */
interface Holding {
  readonly mutex: Pick<Mutex, "acquire" | "release">;
  listener: () => void;
}

/**
 * The redis-semaphore package: `Mutex` on one server, its semaphores for shared locks, and `RedlockMutex` on five
 * servers. Default: an attempt every 10 ms for 10 s, and a refresh after 80% of the TTL. Tuned: attempts for a minute,
 * every 2 ms on one server, and three refreshes per TTL. It has no jitter.
 */
const peer = {
  about: "package redis-semaphore 6.0",
  abilities: {
    fencing: false,
    waitsWithoutPolling: false,
    lossSignal: true,
    renewal: true,
    fairness: false,
  },
  defaults: {},
  tuned: (pauseMs) => ({
    retryInterval: pauseMs,
    acquireTimeout: 60_000,
    refreshesPerTtl: 3,
  }),
  open,
} satisfies Partial<IoredisPeer<SemaphoreSettings>>;

type Share = AcquireOptions["share"];

interface SemaphoreSettings extends Pick<LockOptions, "retryInterval" | "acquireTimeout"> {
  readonly refreshesPerTtl?: number;
}

export const redisSemaphore: readonly Strategy[] = [
  ...ioredisPeer<SemaphoreSettings>({
    ...peer,
    id: "redis-semaphore",
    servers: 1,
    shares: true,
    packageName: "redis-semaphore",
  }),
  ...ioredisPeer<SemaphoreSettings>({ ...peer, id: "redis-semaphore-x5", servers: 5, pauseMs: 10 }),
];

export const redisSemaphoreOnThree: readonly Strategy[] = ioredisPeer<SemaphoreSettings>({
  ...peer,
  id: "redis-semaphore-x3",
  servers: 3,
  pauseMs: WORKLOAD_PAUSE_MS,
});

async function open(
  clients: readonly Redis[],
  { refreshesPerTtl, ...tuning }: SemaphoreSettings,
  { waitMs }: Target,
): Promise<LockClient<Holding>> {
  const { MultiSemaphore, Mutex, RedlockMutex, Semaphore } = await import("redis-semaphore");
  const settings = { ...tuning, ...(waitMs && { acquireTimeout: waitMs }) };
  const [only, second] = clients;
  const create = (name: string, options: LockOptions, share: Share): Holding["mutex"] => {
    if (only === undefined || second !== undefined)
      return new RedlockMutex([...clients], name, options);
    if (share === undefined) return new Mutex(only, name, options);
    if (share.units === 1) return new Semaphore(only, name, share.atMost, options);
    return new MultiSemaphore(only, name, share.atMost, share.units, options);
  };
  const refresh = (ttlMs: number): LockOptions =>
    refreshesPerTtl === undefined ? {} : { refreshInterval: Math.round(ttlMs / refreshesPerTtl) };
  return {
    async acquire(name, { ttlMs = LEASE_TTL_MS, share } = {}) {
      const onLockLost = (): void => holding.listener();
      const options = { ...settings, ...refresh(ttlMs), lockTimeout: ttlMs, onLockLost };
      const holding: Holding = { mutex: create(name, options, share), listener: () => {} };
      await holding.mutex.acquire();
      return holding;
    },
    release: (_name, { mutex }) => mutex.release(),
    onLost: (holding, listener) => {
      holding.listener = listener;
    },
    close: async () => {},
  };
}
