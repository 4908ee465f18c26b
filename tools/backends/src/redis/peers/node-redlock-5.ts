import { setTimeout as sleepMs } from "node:timers/promises";
import type { Redis } from "ioredis";
import { type HeldRoutine, holdRoutine } from "../../bench/held-routine.ts";
import { onAbort } from "../../bench/on-abort.ts";
import {
  type AcquireOptions,
  LEASE_TTL_MS,
  type LockClient,
  type Strategy,
  WORKLOAD_PAUSE_MS,
} from "../../bench/strategy.ts";
import { unlessLost } from "../../bench/unless-lost.ts";
import { type IoredisPeer, ioredisPeer } from "./ioredis-peer.ts";

/** The part of the package's API that the benchmark uses. Its `exports` field hides its own types. */
interface Redlock {
  acquire(names: readonly string[], ttlMs: number): Promise<{ release(): Promise<unknown> }>;
  using(
    names: readonly string[],
    ttlMs: number,
    settings: RetrySettings,
    routine: (signal: AbortSignal) => Promise<void>,
  ): Promise<void>;
}

type RedlockClass = new (clients: readonly Redis[], settings: RetrySettings) => Redlock;

interface RetrySettings {
  /** -1 retries indefinitely. */
  readonly retryCount?: number;
  readonly retryDelay?: number;
  readonly retryJitter?: number;
}

interface RedlockSettings {
  /** The default for all operations. */
  readonly client: RetrySettings;
  /** Overrides for acquiring only. Extending and releasing use `client`. */
  readonly acquire: RetrySettings;
  /** The delay before this strategy retries a failed acquire. Default: no retry. */
  readonly retryAfterMs?: number;
}

/**
 * The redlock 5 beta package, through `using`, which renews the lock and reports its loss. Default: 10 retries, 200 ±
 * 100 ms apart. Tuned: unlimited retries with ±50% jitter, but only three attempts to release, because releasing an
 * expired lock never succeeds. On a quorum, its own retries keep the votes of failed attempts, so the tuned strategy
 * repeats single attempts instead.
 */
const peer = {
  about: "package redlock 5 beta",
  abilities: {
    fencing: false,
    waitsWithoutPolling: false,
    lossSignal: true,
    renewal: true,
    fairness: false,
  },
  acquiresSets: true,
  defaults: { client: {}, acquire: {} },
  tuned: (pauseMs, servers) => ({
    client: { retryCount: 2, retryDelay: pauseMs, retryJitter: pauseMs / 2 },
    acquire: { retryCount: servers > 1 ? 0 : -1 },
    ...(servers > 1 ? { retryAfterMs: pauseMs } : {}),
  }),
  open,
} satisfies Partial<IoredisPeer<RedlockSettings>>;

export const nodeRedlock5: readonly Strategy[] = [
  ...ioredisPeer<RedlockSettings>({
    ...peer,
    id: "node-redlock-5",
    servers: 1,
    packageName: "redlock-5",
  }),
  ...ioredisPeer<RedlockSettings>({ ...peer, id: "node-redlock-5-x5", servers: 5, pauseMs: 80 }),
];

export const nodeRedlock5OnThree: readonly Strategy[] = ioredisPeer<RedlockSettings>({
  ...peer,
  id: "node-redlock-5-x3",
  servers: 3,
  pauseMs: WORKLOAD_PAUSE_MS,
});

async function open(
  clients: readonly Redis[],
  settings: RedlockSettings,
): Promise<LockClient<HeldRoutine>> {
  // @ts-expect-error The package's types cannot be found.
  const { default: Redlock } = (await import("redlock-5")) as { default: RedlockClass };
  const redlock = new Redlock(clients, settings.client);
  const acquire = async (
    name: string,
    { ttlMs = LEASE_TTL_MS, signal }: AcquireOptions,
  ): Promise<HeldRoutine> => {
    for (;;) {
      try {
        return await holdRoutine((routine) =>
          redlock.using([name], ttlMs, settings.acquire, routine),
        );
      } catch (error) {
        if (settings.retryAfterMs === undefined || !isRefusal(error)) throw error;
        if (signal?.aborted === true) throw error;
      }
      await sleepMs(settings.retryAfterMs * (0.5 + Math.random()));
    }
  };
  const using: LockClient["using"] = (name, work, options) =>
    redlock.using([name], options?.ttlMs ?? LEASE_TTL_MS, settings.acquire, (signal) =>
      unlessLost(signal, work),
    );
  return {
    acquire: (name, options = {}) => acquire(name, options),
    // A failed release looks like a refusal, so repeating the whole call could run the work twice.
    ...(settings.retryAfterMs === undefined && { using }),
    acquireAll: (names) => redlock.acquire(names, LEASE_TTL_MS),
    release: (_name, held) => held.end(),
    onLost: ({ given }, listener) => onAbort(given, listener),
    close: async () => {},
  };
}

/** The package throws `ExecutionError` if it does not reach a quorum. */
function isRefusal(error: unknown): boolean {
  return error instanceof Error && error.name === "ExecutionError";
}
