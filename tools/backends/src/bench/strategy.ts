import type { LockSightState } from "./lock-sight.ts";

/** What a strategy can do beyond exclusion. The report writes "no" for what is false. */
export interface Abilities {
  /** Every holder gets a token larger than those before it. */
  readonly fencing: boolean;
  /** A release wakes the waiter without polling. */
  readonly waitsWithoutPolling: boolean;
  /** The holder is notified when it loses the lock. */
  readonly lossSignal: boolean;
  /** The lock is renewed automatically. */
  readonly renewal: boolean;
  /** Waiters of all processes are served in the order in which they came. */
  readonly fairness: boolean;
  /** Several independent servers vote, so that the loss of a minority is survived. */
  readonly quorum: boolean;
}

/** The abilities of a raw driver: none. */
export const NO_ABILITIES: Abilities = {
  fencing: false,
  waitsWithoutPolling: false,
  lossSignal: false,
  renewal: false,
  fairness: false,
  quorum: false,
};

/**
 * One way to take a lock: a Holdfast configuration, another library or a raw driver. A fixture lists
 * its strategies in `bench.strategies`.
 */
export interface Strategy {
  /** What `--strategies` and the report call it. */
  readonly id: string;
  /** One line for `--list`. */
  readonly about: string;
  /**
   * Whether it is another library, measured for comparison. Without it a strategy is Holdfast's, or a raw driver if
   * `waits` is false. A raw driver is a baseline, which the report never recommends.
   */
  readonly isPeer?: boolean;
  /** The id of the fixture whose servers it uses, or `"process"` for an in-process lock. */
  readonly backend: string;
  readonly abilities: Abilities;
  /** How many independent deployments of `backend` it locks on. Default: 1. */
  readonly servers?: number;
  /** The baselines for its ratios. Empty for a baseline. */
  readonly comparedWith: readonly string[];
  /**
   * Whether a released lock may go to a waiter of the same process before other processes, as often
   * as {@link Target.localHandoffMax} says.
   */
  readonly handsOffLocally?: boolean;
  /** False when `acquire` rejects instead of waiting for a holder, as the raw drivers do. */
  readonly waits: boolean;
  /** Whether it writes keys that do not contain the lock name, which the cleanup would miss. */
  readonly writesStrayKeys?: boolean;
  /** Whether it supports {@link AcquireOptions.share}. With `"readers"`, it has read locks but no semaphores. */
  readonly shares?: boolean | "readers";
  /** Whether its client has {@link LockClient.acquireAll}. */
  readonly acquiresSets?: boolean;
  /** Whether each held lock needs a process, which rules out scenario `holding`. */
  readonly hasProcessPerLock?: boolean;
  /** The npm package whose size and import time stand for this strategy in scenario `package`. */
  readonly packageName?: string;
  /** The URL that scenario `shell` passes to `holdfast run`. Without it, that scenario is skipped. */
  cliUrl?(target: Target): string;
  /** Connects one process. Heavy imports belong in here, so that `--list` stays instant. */
  open(target: Target): Promise<LockClient>;
}

/** What a strategy connects to. */
export interface Target {
  /** The driver URL of each server, or the folder for backend `file`. Empty for `process`. */
  readonly urls: readonly string[];
  /** With `--url`, a string that every key must contain. Lock names already start with it. */
  readonly namePrefix?: string;
  /** The most consecutive local hand-offs. Default: the library's default. */
  readonly localHandoffMax?: number;
}

/** What a scenario asks of one acquisition. */
export interface AcquireOptions {
  /** Lease length in milliseconds, where the library lets the caller choose one. */
  readonly ttlMs?: number;
  /** The semaphore's capacity and the permits to take. Taking all permits means an exclusive lock. */
  readonly share?: { readonly atMost: number; readonly units: number };
  /** Whether `share` describes a read-write lock. A library without read locks uses its semaphore. */
  readonly isReadWrite?: boolean;
  /** Aborts the strategy's own retry loop. It is not passed to the library. */
  readonly signal?: AbortSignal;
}

/** One process's use of a strategy. Callers in the process share it, as they would in a service. */
export interface LockClient<Holding = unknown> {
  /**
   * Waits for the lock where the strategy can wait; rejects where it cannot or gave up. The lock is
   * renewed by itself where the library does that. `ttlMs` defaults to {@link LEASE_TTL_MS}.
   */
  acquire(name: string, options?: AcquireOptions): Promise<Holding>;
  /** Acquires several names in one call, all or none. */
  acquireAll?(names: readonly string[]): Promise<{ release(): Promise<unknown> }>;
  /** Releases a lock. Returns undefined if the library releases synchronously. */
  release(name: string, holding: Holding): Promise<unknown> | undefined;
  /**
   * Acquire, `work`, release in one call, for a library whose documented form is a callback. Scenarios
   * with nothing to do in between prefer it, so that such a library is not measured through a detour.
   */
  using?(name: string, work: () => Promise<void>): Promise<void>;
  /** Calls `tell` once if the lock is lost. Absent if the library does not report losses. */
  onLost?(holding: Holding, tell: () => void): void;
  /** Returns the lock's state for live monitoring, if the library supports that. */
  inspect?(name: string): Promise<LockSightState>;
  /** The fencing token of `holding`; absent where the library has none. */
  token?(holding: Holding): bigint | undefined;
  /** For how many milliseconds `holding` may still be relied on; absent where the library does not tell. */
  validForMs?(holding: Holding): number;
  close(): Promise<void>;
}

/** The default TTL, long enough that no measured lease needs a renewal. */
export const LEASE_TTL_MS = 10_000;

/** Returns the URL of the first server. */
export function requireUrl(target: Target): string {
  const [url] = target.urls;
  if (url === undefined) throw new Error("this strategy needs a server");
  return url;
}
