import type { ManagedLease } from "@holdfast/core";
import { clientOfLocks, HOLDFAST_ABILITIES } from "../bench/holdfast-strategy.ts";
import { LEASE_TTL_MS, type LockClient, type Strategy } from "../bench/strategy.ts";

/** Higher than the `waiters` scenario needs, so that the limit does not affect the results. */
const WAITER_COUNT_MAX = 200_000;

/** Holdfast inside one process: `createLocks` over the memory provider. */
export const memory: Strategy = {
  id: "memory",
  about: "Holdfast with the in-process memory provider",
  backend: "process",
  abilities: HOLDFAST_ABILITIES,
  cliUrl: () => "memory:",
  comparedWith: ["async-mutex", "async-lock"],
  waits: true,
  shares: true,
  acquiresSets: true,
  packageName: "@holdfast/core",
  async open(target): Promise<LockClient<ManagedLease>> {
    const { createLocks, memory: memoryProvider } = await import("@holdfast/core");
    const locks = createLocks({
      provider: memoryProvider(),
      ttlMs: LEASE_TTL_MS,
      limits: { waitersPerNameMax: WAITER_COUNT_MAX, waitersMax: WAITER_COUNT_MAX },
    });
    return clientOfLocks(locks, target);
  },
};
