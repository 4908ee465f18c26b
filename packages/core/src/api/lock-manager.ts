import type { Finding } from "../provider/provider.ts";
import type { Lease, ManagedLease, Ticket } from "./lease.ts";
import type { LeaseSet } from "./lease-set.ts";
import type { ListedLock, ListOptions } from "./listing.ts";
import type { Locks } from "./locks.ts";
import type { AcquireOptions, TryAcquireOptions, UsingOptions } from "./locks-options.ts";
import type { OwnedLock } from "./owned-lock.ts";
import type {
  OnceOptions,
  OnceResult,
  TryUsingOptions,
  TryUsingResult,
} from "./single-attempts.ts";

/** Options for {@link LockManager.whenIdle}. */
export interface IdleOptions {
  /** How long to wait, in milliseconds. With 0, the result is the current state. Default: no timeout. */
  readonly timeoutMs?: number | undefined;
}

/** Options for {@link LockManager.adopt}. */
export interface AdoptOptions {
  /** Whether to renew the lease in the background. Default: the setting of the detached lease. */
  readonly renew?: boolean | undefined;
}

/** A {@link LeaseSet} from a {@link LockManager}. */
export interface ManagedLeaseSet<Token extends bigint | undefined = bigint | undefined>
  extends LeaseSet<Token> {
  /** The leases, in the order in which the names were given. */
  readonly leases: readonly ManagedLease<Token>[];
}

/**
 * Locks on one backend, created by `createLocks` or `connectLocks`. Use one instance per backend and process.
 *
 * A wrapper or a mock needs to implement only {@link Locks} and {@link Lease}.
 */
export interface LockManager<Token extends bigint | undefined = bigint | undefined>
  extends Locks<Token> {
  // These three have the documentation of `Locks`, and differ only in the type of the lease.
  acquire(name: string, options?: AcquireOptions): Promise<ManagedLease<Token>>;
  tryAcquire(name: string, options?: TryAcquireOptions): Promise<ManagedLease<Token> | undefined>;
  using<Result>(
    name: string,
    work: (lease: ManagedLease<Token>) => Result | PromiseLike<Result>,
    options?: UsingOptions,
  ): Promise<Result>;

  /**
   * Takes over a lease that was detached in this or another process.
   *
   * @example
   * ```ts
   * await using lease = await locks.adopt(JSON.parse(message.ticket), { renew: true });
   * ```
   * @throws {LockError} `LEASE_LOST` if the lock has ended, `UNSUPPORTED` if the backend cannot transfer locks, or
   * `BACKEND_UNAVAILABLE` or `BACKEND_REJECTED`, after which the ticket can be used again.
   */
  adopt(ticket: Ticket, options?: AdoptOptions): Promise<ManagedLease<Token>>;

  /**
   * Runs `work` under the lock if the lock is free, and otherwise skips it. Makes a single attempt, as `tryAcquire`
   * does, and releases the lock when `work` settles.
   *
   * @example
   * ```ts
   * const { ran } = await locks.tryUsing("cache/refresh", ({ signal }) => refreshCache(signal));
   * ```
   * @throws {LockError} As `tryAcquire` does, and `LEASE_LOST` if the lock is lost before `work` settles; `error.result`
   * then has the value of `work`. Errors from `work` are rethrown.
   */
  tryUsing<Result>(
    name: string,
    work: (lease: ManagedLease<Token>) => Result | PromiseLike<Result>,
    options?: TryUsingOptions,
  ): Promise<TryUsingResult<Result>>;

  /**
   * Acquires several locks, all or none. Free names are requested together. The call waits for held names in sorted
   * order, so overlapping sets cannot deadlock. `waitMs` applies to the whole set.
   *
   * @example
   * ```ts
   * await using accounts = await locks.acquireAll(["account/7", "account/12"], { waitMs: 5_000 });
   * ```
   * @throws {LockError} As `acquire` does, after releasing the locks that were already acquired.
   * @throws {TypeError} If `names` is not a non-empty array of strings.
   */
  acquireAll(names: readonly string[], options?: AcquireOptions): Promise<ManagedLeaseSet<Token>>;

  /**
   * Acquires several locks as `acquireAll` does, runs `work`, and releases the locks when `work` settles.
   *
   * @example
   * ```ts
   * await locks.usingAll(["account/7", "account/12"], ({ signal }) => transfer(7, 12, signal));
   * ```
   * @throws {LockError} As `acquire` does, and `LEASE_LOST` if a lock is lost before `work` settles. Errors from `work`
   * are rethrown.
   * @throws {TypeError} If `names` is not a non-empty array of strings.
   */
  usingAll<Result>(
    names: readonly string[],
    work: (set: ManagedLeaseSet<Token>) => Result | PromiseLike<Result>,
    options?: UsingOptions,
  ): Promise<Result>;

  /**
   * Runs a scheduled job unless any process is running it or has started a successful run in the last `everyMs`.
   *
   * A run does not count if it throws or is interrupted by `close()`. If its process dies, the job can run again after
   * the TTL. On backends whose locks end with the session, the promise resolves only when `everyMs` has passed.
   * The default `shared` and `atMost` apply only if the call sets `shared`, `atMost` or `units`.
   *
   * @example
   * ```ts
   * const { ran } = await locks.once("report", sendReport, { everyMs: 50_000 });
   * ```
   * @throws {LockError} As `tryAcquire` does, and `LEASE_LOST` if the lock is lost during the job. Errors from `work`
   * are rethrown.
   * @throws {RangeError} If `everyMs` exceeds the backend's maximum TTL.
   */
  once<Result>(
    name: string,
    work: (lease: ManagedLease<Token>) => Result | PromiseLike<Result>,
    options: OnceOptions,
  ): Promise<OnceResult<Result>>;

  /**
   * Waits to become the leader, then runs `work`. Leadership ends when `work` returns: `lead` releases the lock without
   * aborting the signal, and resolves with the value. So `work` must stop what it has started before it returns.
   *
   * If the lease is lost, its signal aborts, and once `work` has settled this process rejoins the election, retrying
   * through outages and overload.
   *
   * `lead` ignores the default `waitMs`, and also the default `shared` and `atMost` unless the call sets `shared`,
   * `atMost` or `units`. `options.signal` ends the wait and also aborts the leader's signal.
   *
   * @example
   * ```ts
   * await locks.lead("scheduler", async ({ signal }) => {
   *   while (!signal.aborted) await dispatchNextJob(signal);
   * });
   * ```
   * @throws {LockError} `ABORTED`, `PROVIDER_CLOSED`, a permanent backend error, or `WAIT_TIMEOUT` if `options.waitMs`
   * is set. An error that `work` throws while still the leader is rethrown.
   */
  lead<Result>(
    name: string,
    work: (lease: ManagedLease<Token>) => Result | PromiseLike<Result>,
    options?: UsingOptions,
  ): Promise<Result>;

  /**
   * Returns the lock `name` as used by `owner`, without sending a request. Any process that knows the owner can extend
   * or release the lock, so treat the owner as a secret, and use a new one for each piece of work.
   *
   * On Redlock, quorums, bridges and session backends, such as PostgreSQL advisory locks, every method of the lock
   * rejects with `UNSUPPORTED`.
   *
   * @example
   * ```ts
   * const grant = await locks.owned("cart/42", checkoutId).tryAcquire({ ttlMs: 300_000 });
   * // In a later request, on any instance:
   * await locks.owned("cart/42", checkoutId).release();
   * ```
   * @throws {TypeError | RangeError} Unless `name` and `owner` are 1 to 4,096 bytes of UTF-8 without control characters.
   */
  owned(name: string, owner: string): OwnedLock<Token>;

  /**
   * Lists the held locks of all processes, in no particular order. The result is not a snapshot: a lock that is
   * acquired, released or passed on during the listing may be missing.
   *
   * @example
   * ```ts
   * for await (const lock of locks.list({ prefix: "orders/" })) console.log(lock.name, lock.holders);
   * ```
   * @throws {TypeError | RangeError} If an option is invalid.
   * @throws {LockError} A backend error, `PROVIDER_CLOSED`, or `UNSUPPORTED` if the provider cannot list locks.
   */
  list(options?: ListOptions): AsyncIterable<ListedLock>;

  /**
   * Reports unsafe server or client settings without changing them. The result is empty if the provider has no checks.
   *
   * @example
   * ```ts
   * for (const finding of await locks.doctor()) console.warn(finding);
   * ```
   * @throws {LockError} A backend error, or `PROVIDER_CLOSED`.
   */
  doctor(): Promise<readonly Finding[]>;

  /**
   * Resolves with true once no call is running or waiting, or with false at the timeout. New calls are accepted
   * meanwhile, so running work can take further locks. To shut down, stop taking work, await `whenIdle`, then `close`.
   *
   * An unreleased lease counts as running, and so does `lead` until it settles. A minimum hold whose work has ended
   * does not count.
   *
   * @example
   * ```ts
   * await locks.whenIdle({ timeoutMs: 20_000 });
   * await locks.close();
   * ```
   * @throws {TypeError | RangeError} If an option is invalid.
   */
  whenIdle(options?: IdleOptions): Promise<boolean>;
}
