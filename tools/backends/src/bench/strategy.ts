import type { LockSightState } from "./lock-sight.ts";

/** The features of a strategy beyond mutual exclusion. The report shows "no" for false. */
export interface Abilities {
  /** Every holder gets a token larger than those before it. */
  readonly fencing: boolean;
  /** A release wakes the waiter without polling. */
  readonly waitsWithoutPolling: boolean;
  /** The holder is notified when it loses the lock. */
  readonly lossSignal: boolean;
  /** The lock is renewed automatically. */
  readonly renewal: boolean;
  /** Waiters are served in FIFO order across processes. */
  readonly fairness: boolean;
  /** Independent servers vote, so the lock survives the failure of a minority. */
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
  /** The name in `--strategies` and in the report. */
  readonly id: string;
  /** One line for `--list`. */
  readonly about: string;
  /**
   * Whether this is another library, measured for comparison. Otherwise the strategy is Holdfast, or a raw driver if
   * `waits` is false. Raw drivers are baselines, which the report never recommends.
   */
  readonly isPeer?: boolean;
  /** The id of the fixture whose servers it uses, or `"process"` for an in-process lock. */
  readonly backend: string;
  readonly abilities: Abilities;
  /** How many independent deployments of `backend` it locks on. Default: 1. */
  readonly servers?: number;
  /** Whether one of its servers is stopped while `--workload` measures it. Such a strategy never runs with `--url`. */
  readonly hasServerDown?: boolean;
  /** The baselines for its ratios. Empty for a baseline. */
  readonly comparedWith: readonly string[];
  /**
   * Whether a released lock can go to a waiter in the same process first, up to {@link Target.localHandoffMax} times in
   * a row.
   */
  readonly handsOffLocally?: boolean;
  /** False when `acquire` rejects instead of waiting for a holder, as the raw drivers do. */
  readonly waits: boolean;
  /** Whether a worker thread opens its connections, which `--latency` cannot delay. */
  readonly connectsFromThread?: boolean;
  /** How it can harm a user's server, as a clause that follows its id. Such a strategy never runs with `--url`. */
  readonly hazard?: string;
  /** Whether it supports {@link AcquireOptions.share}. With `"readers"`, it has read locks but no semaphores. */
  readonly shares?: boolean | "readers";
  /** Whether its client has {@link LockClient.acquireAll}. */
  readonly acquiresSets?: boolean;
  /** Whether each held lock needs a process or a pooled connection, which rules out scenario `holding`. */
  readonly holdsFewLocks?: boolean;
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
  /** Enables ioredis's auto-pipelining for other libraries and raw drivers. Holdfast batches its calls without it. */
  readonly autoPipelining?: boolean;
  /** Limits the wait of `using`, or of `acquire` without it, if the library has such an option. Default: the library's. */
  readonly waitMs?: number;
}

/** The options of one acquire call. */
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

/** A strategy's client. All callers in a process share it, as they would in a service. */
export interface LockClient<Holding = unknown> {
  /**
   * Acquires the lock, waiting if the strategy supports that. Rejects if the lock is not acquired. The lock is renewed
   * automatically if the library supports that. `ttlMs` defaults to {@link LEASE_TTL_MS}.
   */
  acquire(name: string, options?: AcquireOptions): Promise<Holding>;
  /** Acquires several names in one call, all or none. */
  acquireAll?(names: readonly string[]): Promise<{ release(): Promise<unknown> }>;
  /** Releases a lock. Returns undefined if the library releases synchronously. */
  release(name: string, holding: Holding): Promise<unknown> | undefined;
  /**
   * Runs `work` under the lock through the library's documented callback API, and reads the loss signal if the callback
   * receives one. Scenarios prefer this method where possible, because it is the call that users write.
   */
  using?(name: string, work: () => Promise<void>, options?: AcquireOptions): Promise<void>;
  /** Calls `listener` once if the lock is lost. Absent if the library does not report losses. */
  onLost?(holding: Holding, listener: () => void): void;
  /** Returns the lock's state for live monitoring, if the library supports that. */
  inspect?(name: string): Promise<LockSightState>;
  /** Returns the fencing token. Absent if the library has no tokens. */
  token?(holding: Holding): bigint | undefined;
  /** Returns the remaining validity in milliseconds. Absent if the library does not report it. */
  validForMs?(holding: Holding): number;
  close(): Promise<void>;
}

/** The default TTL, long enough that no measured lease needs a renewal. */
export const LEASE_TTL_MS = 10_000;

/** The tuned retry delay that suits the load of `--workload`, where a name has few waiters. */
export const WORKLOAD_PAUSE_MS = 5;

/** Returns the URL of the first server. */
export function requireUrl(target: Target): string {
  const [url] = target.urls;
  if (url === undefined) throw new Error("this strategy needs a server");
  return url;
}
