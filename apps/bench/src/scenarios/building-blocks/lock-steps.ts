import { setTimeout as sleepMs } from "node:timers/promises";
import type { LockClient } from "@holdfast/backends/bench/strategy";
import { hostUs } from "../../harness/machine/host-clock.ts";

/** Agent steps that several scenarios share. */

/** The pause before retrying a rejected acquire. This is how a raw driver waits for a lock. */
const FAILURE_PAUSE_MS = 10;
/** The releaser delays its response, so that it does not compete with the next holder for the core. */
const QUIET_MS = 5;

/** A request to wait for a lock. */
export interface WaitRequest {
  readonly name: string;
  readonly ttlMs?: number;
  /** The host time until which a rejected acquire is retried. */
  readonly untilUs: number;
}

interface Grant {
  readonly grantedUs: number;
  /** The number of rejected acquires before the grant. */
  readonly failureCount: number;
}

/** Waits for a lock, retrying if the library gives up or cannot wait. */
export async function acquireWithRetry(
  client: LockClient,
  { name, ttlMs, untilUs }: WaitRequest,
): Promise<Grant & { readonly holding: unknown }> {
  const options = ttlMs === undefined ? {} : { ttlMs };
  for (let failureCount = 0; ; failureCount += 1) {
    try {
      const holding = await client.acquire(name, options);
      return { holding, grantedUs: hostUs(), failureCount };
    } catch (error) {
      if (hostUs() > untilUs) throw error;
      await sleepMs(FAILURE_PAUSE_MS);
    }
  }
}

/** The single lock that this process currently holds. */
let held: unknown;

/** Waits for the lock and keeps it. */
export async function take(client: LockClient, claim: WaitRequest): Promise<Grant> {
  const { holding, ...grant } = await acquireWithRetry(client, claim);
  held = holding;
  return grant;
}

/** Releases the lock acquired by {@link take}, and returns host timestamps. */
export async function releaseHeld(
  client: LockClient,
  name: string,
): Promise<{ readonly calledUs: number; readonly releasedUs: number }> {
  const calledUs = hostUs();
  await client.release(name, held);
  const releasedUs = hostUs();
  await sleepMs(QUIET_MS);
  return { calledUs, releasedUs };
}

let nameCount = 0;

/** Returns a name that the run has not locked yet, like the name of an order. A repeated name can be cheaper. */
export function newName(): string {
  nameCount += 1;
  return `bench:${process.pid}:${nameCount}`;
}

export type Cycle = (name: string) => Promise<void>;

const nothingToDo = async (): Promise<void> => {};

/** Returns a {@link cycleOf} for each caller. The callers are spread evenly over the clients. */
export function cyclesOf(clients: readonly LockClient[], callerCount: number): readonly Cycle[] {
  return clients.flatMap((client) =>
    Array.from({ length: callerCount / clients.length }, () => cycleOf(client)),
  );
}

/** Returns a function that acquires and immediately releases a lock, using `using` if the client has it. */
export function cycleOf(client: LockClient): Cycle {
  const { using } = client;
  if (using !== undefined) return (name) => using(name, nothingToDo);
  return async (name) => {
    const holding = await client.acquire(name);
    const released = client.release(name, holding);
    if (released !== undefined) await released;
  };
}
