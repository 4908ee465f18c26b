import type { Capabilities, LockState } from "../provider/provider.ts";
import type { Lease, Ticket } from "./lease.ts";
import type {
  AcquireOptions,
  BreakOptions,
  TryAcquireOptions,
  UsingOptions,
} from "./locks-options.ts";

/** Options for {@link Locks.close}. */
export interface CloseOptions {
  /**
   * How long running work may continue before its signals are aborted, in milliseconds. The wait ends as soon as every
   * lease has been released. Default: 0.
   */
  readonly drainMs?: number | undefined;
  // Adding `| undefined` would break wrappers that read this type under `exactOptionalPropertyTypes`.
  /**
   * Time limit for the rest of the shutdown, in milliseconds. Aborted callbacks keep their locks for at most half of
   * it. Default: 5,000.
   */
  readonly timeoutMs?: number;
}

/** The result of {@link Locks.close}. */
export interface CloseReport {
  /** Names of locks whose release the backend did not confirm in time. They may stay held until their TTL expires. */
  readonly inDoubt: readonly string[];
  /** Names of locks that were released while their callbacks were still running. Absent if there were none. */
  readonly interrupted?: readonly string[];
}

/** The basic operations of a `LockManager`. Implement this interface in a wrapper or a mock. */
export interface Locks<Token extends bigint | undefined = bigint | undefined>
  extends AsyncDisposable {
  /** The provider's capabilities. `fair` is true only with `localHandoffMax: 0`. */
  readonly capabilities: Capabilities;

  /**
   * Waits for the lock and returns its lease. The wait has no timeout unless `waitMs` or `signal` is set.
   *
   * @example
   * ```ts
   * await using lease = await locks.acquire("orders/42", { waitMs: 5_000 });
   * ```
   * @throws {LockError} `WAIT_TIMEOUT`, `ABORTED`, `LIMIT_EXCEEDED`, `UNSUPPORTED` or `PROVIDER_CLOSED`;
   * `BACKEND_REJECTED` for a permanent error; `BACKEND_UNAVAILABLE` or `NO_QUORUM` after `unavailableMs`.
   */
  acquire(name: string, options?: AcquireOptions): Promise<Lease<Token>>;

  /**
   * Makes a single attempt. Resolves with undefined if the lock is held, or if callers in this process are waiting for
   * it.
   *
   * @example
   * ```ts
   * await using lease = await locks.tryAcquire("cache/refresh");
   * if (lease) await refreshCache();
   * ```
   * @throws {LockError} As `acquire` does, except for `WAIT_TIMEOUT`. After a transient backend error, the request is
   * repeated at most twice.
   */
  tryAcquire(name: string, options?: TryAcquireOptions): Promise<Lease<Token> | undefined>;

  /**
   * Acquires the lock, runs `work`, and releases the lock when `work` settles. By default it waits for a held lock
   * forever; set `waitMs` to limit the wait. A failed release does not affect the result.
   *
   * @example
   * ```ts
   * const receipt = await locks.using("orders/42", ({ signal }) => charge(42, signal));
   * ```
   * @throws {LockError} As `acquire` does, and `LEASE_LOST` if the lock is lost before `work` settles; `error.result`
   * then has the value of `work`. Errors from `work` are rethrown, including the `PROVIDER_CLOSED` with which `close()`
   * aborts its signal.
   */
  using<Result>(
    name: string,
    work: (lease: Lease<Token>) => Result | PromiseLike<Result>,
    options?: UsingOptions,
  ): Promise<Result>;

  /**
   * Reads the state of a lock without acquiring it. `JSON.stringify` accepts the result and writes the token as a
   * decimal string.
   *
   * @example
   * ```ts
   * const { held, description } = await locks.inspect("orders/42");
   * ```
   * @throws {LockError} A backend error, or `UNSUPPORTED` if the provider cannot inspect locks.
   */
  inspect(name: string): Promise<LockState>;

  /**
   * Forcibly ends a lock, for use by operators. The holder may keep working until its next renewal, so only fencing
   * tokens protect the resource meanwhile. Resolves with true if the selected holder was removed.
   *
   * @example
   * ```ts
   * const { incarnation } = await locks.inspect("orders/42");
   * if (incarnation) await locks.breakLock("orders/42", { incarnation });
   * ```
   * @throws {LockError} A backend error, or `UNSUPPORTED` if the provider cannot break locks.
   */
  breakLock(name: string, target: BreakOptions): Promise<boolean>;

  /**
   * Takes over a lease that was detached in this or another process.
   *
   * @example
   * ```ts
   * await using lease = await locks.adopt(JSON.parse(message.ticket));
   * ```
   * @throws {LockError} `LEASE_LOST` if the lock has ended, `UNSUPPORTED` if the backend cannot transfer locks, or
   * `BACKEND_UNAVAILABLE` or `BACKEND_REJECTED`, after which the ticket can be used again.
   */
  adopt(ticket: Ticket): Promise<Lease<Token>>;

  /**
   * Checks that the backend is reachable. It does not check the permissions that locks need.
   *
   * @example
   * ```ts
   * await locks.ping();
   * ```
   * @throws {LockError} A backend error, or `UNSUPPORTED` if the provider has no such check.
   */
  ping(): Promise<void>;

  /**
   * Shuts down in four steps. Later calls return the same report. A user-supplied client stays open. To let running
   * work take further locks, await `whenIdle` first.
   *
   * 1. Waiting calls and new calls reject with `PROVIDER_CLOSED`.
   * 2. For up to `drainMs`, running work continues, including reentrant calls on locks that it holds.
   * 3. All lease signals abort. A lock with a running callback is renewed until the callback settles, for at most half
   *    of `timeoutMs`. Other locks are released at once.
   * 4. The remaining locks are released and the provider is disposed, at most 100 ms after `timeoutMs`.
   *
   * @example
   * ```ts
   * await locks.whenIdle({ timeoutMs: 20_000 });
   * const { inDoubt } = await locks.close();
   * ```
   * @throws {TypeError | RangeError} If an option is invalid. Backend failures appear in the report instead.
   */
  close(options?: CloseOptions): Promise<CloseReport>;
}
