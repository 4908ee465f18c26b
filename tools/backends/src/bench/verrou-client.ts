import type { Lock, LockFactory } from "@verrou/core";
import { LEASE_TTL_MS, type LockClient, type Target } from "./strategy.ts";

/** The options of verrou's `LockFactory`. Without `pauseMs`, it has its default delay between attempts. */
export function verrouSettings(
  pauseMs: number | undefined,
  { waitMs }: Target,
): { readonly retry: { readonly delay?: number; readonly timeout?: number } } {
  return { retry: { ...(pauseMs && { delay: pauseMs }), ...(waitMs && { timeout: waitMs }) } };
}

/** Adapts verrou to the benchmark, on any of its stores. */
export function verrouClient(locks: LockFactory, close: () => Promise<void>): LockClient<Lock> {
  return {
    async acquire(name, { ttlMs = LEASE_TTL_MS } = {}) {
      const lock = locks.createLock(name, ttlMs);
      if (!(await lock.acquire())) throw new Error(`verrou did not acquire ${name}`);
      return lock;
    },
    release: (_name, lock) => lock.release(),
    async using(name, work, options) {
      const [hasRun] = await locks.createLock(name, options?.ttlMs ?? LEASE_TTL_MS).run(work);
      if (!hasRun) throw new Error(`verrou did not acquire ${name}`);
    },
    validForMs: (lock) => lock.getRemainingTime() ?? Number.POSITIVE_INFINITY,
    close,
  };
}
