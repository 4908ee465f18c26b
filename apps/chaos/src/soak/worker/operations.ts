import { setImmediate as nextIteration } from "node:timers/promises";
import { type Lease, LockError, type LockErrorCode, type Locks } from "@holdfast/core";
import type { Tally } from "./tally.ts";

export interface Caller {
  readonly locks: Locks;
  readonly tally: Tally;
  /** A long-lived signal that is never aborted. */
  readonly signal: AbortSignal;
  /** Returns a lock name that has not been used before. */
  freshName(): string;
  /** Returns one of a few contended lock names. */
  hotName(): string;
}

/** One lock operation. It counts a cycle if it acquired the lock. */
type Operation = (caller: Caller) => Promise<void>;

/**
 * Returns an operation from a repeating sequence of 100. Most acquire a free lock from the server, and the rest
 * contend, time out, abort or renew.
 */
export function operationAt(index: number): Operation {
  return OPERATIONS[index % OPERATIONS.length] as Operation;
}

/** Short enough that many waits time out, but long enough that some succeed. */
const WAIT_MS = 2;

const uncontended: Operation = async ({ locks, tally, signal, freshName }) => {
  const lease = await locks.acquire(freshName(), { signal });
  await release(lease, tally);
};

const tried: Operation = async ({ locks, tally, signal, freshName }) => {
  const lease = await locks.tryAcquire(freshName(), { signal });
  if (lease !== undefined) await release(lease, tally);
};

const used: Operation = async ({ locks, tally, signal, freshName }) => {
  await locks.using(freshName(), (lease) => lease.assertValid(), { signal });
  tally.cycles += 1;
};

const renewed: Operation = async ({ locks, tally, signal, freshName }) => {
  const lease = await locks.acquire(freshName(), { signal });
  await lease.renew();
  await release(lease, tally);
};

const contended: Operation = async ({ locks, tally, signal, hotName }) => {
  const lease = await locks.acquire(hotName(), { signal });
  await nextIteration();
  await release(lease, tally);
};

const timedOut: Operation = async ({ locks, tally, hotName }) => {
  const wait = locks.acquire(hotName(), { waitMs: WAIT_MS });
  // A wait that ends before the first response rejects with BACKEND_UNAVAILABLE. Other operations count real outages.
  await releaseIfGranted(wait, ["WAIT_TIMEOUT", "BACKEND_UNAVAILABLE"], tally);
};

const aborted: Operation = async ({ locks, tally, hotName }) => {
  const controller = new AbortController();
  const wait = locks.acquire(hotName(), { signal: controller.signal });
  await nextIteration();
  controller.abort();
  await releaseIfGranted(wait, ["ABORTED"], tally);
};

async function releaseIfGranted(
  wait: Promise<Lease>,
  expectedCodes: readonly LockErrorCode[],
  tally: Tally,
): Promise<void> {
  try {
    await release(await wait, tally);
  } catch (error) {
    if (!LockError.is(error) || !expectedCodes.includes(error.code)) throw error;
    tally.withdrawn += 1;
  }
}

async function release(lease: Lease, tally: Tally): Promise<void> {
  const outcome = await lease.release();
  tally.cycles += 1;
  if (outcome !== "released") tally.countFault(`release ${outcome}`);
}

/** The percentage of each operation. The order is deterministic. */
const OPERATIONS: readonly Operation[] = mixed([
  [48, uncontended],
  [12, tried],
  [8, used],
  [2, renewed],
  [22, contended],
  [4, timedOut],
  [4, aborted],
]);

/** Distributes each operation evenly over the sequence. */
function mixed(shares: readonly (readonly [number, Operation])[]): readonly Operation[] {
  return shares
    .flatMap(([count, operation]) =>
      Array.from({ length: count }, (_, index) => ({ operation, position: (index + 0.5) / count })),
    )
    .toSorted((a, b) => a.position - b.position)
    .map(({ operation }) => operation);
}
