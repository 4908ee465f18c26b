import { LockError } from "../../api/lock-error.ts";
import type { Limits } from "../../api/locks-options.ts";
import { checkInteger, checkKeys } from "../../support/validation.ts";

const LIMIT_NAMES = ["waitersPerNameMax", "waitersMax", "leasesMax", "inDoubtMax"] as const;
const LEASE_COUNT_DEFAULT = 100_000;
/** This many leases or requests are always allowed, because reading the heap's limit loads `node:v8` for several milliseconds. */
const SMALL_COUNT = 1_000;
/** Redlock, the most expensive backend, takes about half of this for a lease that is being renewed, and for a request. */
const HEAP_BYTES = { lease: 10 * 1_024, request: 32 * 1_024 };

export interface ResolvedLimits extends Required<Limits> {
  /** Whether `count` is within `leasesMax`. Prefer it to that field, whose default reads the heap's limit. */
  allowsLeases(count: number): boolean;
  /** Whether these requests fit into the heap beside these leases, or an explicit `leasesMax` covers them all. */
  allowsRequests(requestCount: number, leaseCount: number): boolean;
}

export function resolveLimits(limits: Limits = {}): ResolvedLimits {
  checkKeys(limits, "limits", LIMIT_NAMES);
  for (const name of LIMIT_NAMES) {
    const value = limits[name];
    if (value !== undefined) checkInteger(value, `limits.${name}`, { min: 1, max: 10_000_000 });
  }
  const { waitersPerNameMax = 100_000, waitersMax = 200_000, inDoubtMax = 10_000 } = limits;
  let knownBytes: number | undefined;
  const heapBytes = (): number => {
    knownBytes ??= heapLimitBytes();
    return knownBytes;
  };
  const { leasesMax: chosen } = limits;
  const leasesMax = (): number => chosen ?? defaultLeasesMax(heapBytes());
  return {
    waitersPerNameMax,
    waitersMax,
    inDoubtMax,
    get leasesMax() {
      return leasesMax();
    },
    allowsLeases: (count) => count <= (chosen ?? SMALL_COUNT) || count <= leasesMax(),
    allowsRequests: (requestCount, leaseCount) =>
      requestCount + leaseCount <= Math.max(chosen ?? 0, SMALL_COUNT) ||
      requestCount * HEAP_BYTES.request + leaseCount * HEAP_BYTES.lease <= heapBytes(),
  };
}

/** The error for a request that {@link ResolvedLimits.allowsRequests} refuses. `count` excludes that request. */
export function heapLimitError(lockName: string, count: number): LockError {
  const message =
    `lock ${JSON.stringify(lockName)} was not acquired: ${count} locks are already held or requested, and more could ` +
    `fill the heap; reduce the load, enlarge the heap, or set limits.leasesMax above ${count}`;
  return new LockError("LIMIT_EXCEEDED", message, { lockName });
}

function defaultLeasesMax(heapBytes: number): number {
  const count = Math.floor(heapBytes / HEAP_BYTES.lease);
  return Math.max(SMALL_COUNT, Math.min(LEASE_COUNT_DEFAULT, count));
}

/** The room for long-lived objects. Infinite on a runtime that reports no limit. */
function heapLimitBytes(): number {
  // Bun's heap has no limit, and its figure follows the present memory use.
  if (process.versions["bun"] !== undefined) return Number.POSITIVE_INFINITY;
  try {
    const { heap_size_limit } = process.getBuiltinModule("node:v8").getHeapStatistics();
    return Math.min(heap_size_limit || Number.POSITIVE_INFINITY, chosenOldSpaceMb() * 2 ** 20);
  } catch {
    return Number.POSITIVE_INFINITY;
  }
}

/**
 * V8 reports only the sum of both generations. The young one is a small part of a heap that V8 has sized, but keeps its
 * 96 MB or so beside an old space that the user has sized. The last flag wins, also over the limit of a worker.
 */
function chosenOldSpaceMb(): number {
  const flags = [process.env["NODE_OPTIONS"], ...process.execArgv].join(" ");
  const flag = [...flags.matchAll(/--max[-_]old[-_]space[-_]size=(\d+)/g)].at(-1);
  const { resourceLimits } = process.getBuiltinModule("node:worker_threads");
  return Number(flag?.[1]) || resourceLimits?.maxOldGenerationSizeMb || Number.POSITIVE_INFINITY;
}
