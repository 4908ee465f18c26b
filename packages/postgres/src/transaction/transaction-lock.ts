import { LockError } from "@holdfast/core";
import { checkBoolean, faultError } from "@holdfast/core/provider";
import { ignoredSettingError } from "../driver/ignored-settings.ts";
import { DEFAULT_PREFIX } from "../postgres-options.ts";
import { classifyError } from "../protocol/classify-error.ts";
import { advisoryKey, checkKeyOption } from "../protocol/lock-key.ts";
import { countHeld } from "../protocol/transaction-sql.ts";
import {
  type QueryBuilderTransaction,
  type Row,
  runnerOf,
  type TransactionClient,
  unwrapError,
} from "./transaction-client.ts";
import { type TransactionRequest, throwIfAborted, waitInTransaction } from "./transaction-wait.ts";

/** Lock names with a prefix other than the default. */
export interface PrefixedNames {
  /** Must equal the `prefix` option of `postgres()` for these locks to exclude its leases. */
  readonly prefix: string;
  /** 1 to 1,000 lock names. */
  readonly names: readonly string[];
}

/** The options of {@link withTransactionLock}. */
export interface TransactionLockOptions {
  /** Acquires shared (read) locks. Default: `false`. */
  readonly shared?: boolean;
  /** Returns the advisory lock key of a name, like the `key` option of `postgres()`. Default: a hash of prefix and name. */
  readonly key?: ((name: string) => bigint) | undefined;
  /**
   * The maximum wait for all names together, in milliseconds, or `Infinity`. The transaction remains usable
   * after this timeout. Default: the session's `lock_timeout`.
   */
  readonly waitMs?: number | undefined;
  /**
   * Aborts the wait, usually within 250 ms. It does not interrupt `work`. A wait with a signal rejoins the
   * server's queue at that interval, so other requests can overtake it. Default: none.
   */
  readonly signal?: AbortSignal | undefined;
}

/** The maximum number of names in one call. */
const NAME_COUNT_MAX = 1_000;
const LOCK_TIMEOUT = "55P03";

/**
 * Acquires locks that last until your transaction commits or rolls back, then runs `work` and resolves with its
 * result. Changes made in that transaction need no TTL or fencing token.
 *
 * `client` is a `pg` client or a postgres.js, PGlite, Knex, Kysely, Drizzle or Prisma transaction, which you begin and
 * end. The locks exclude leases of `postgres()` with the same prefix. The names of one call are locked in a fixed
 * order; locking them in separate calls can deadlock.
 *
 * @example
 * ```ts
 * await knex.transaction((trx) =>
 *   withTransactionLock(trx, "seats/7", () => trx("bookings").insert({ seat: 7 }), { waitMs: 5_000 }),
 * );
 * ```
 * @throws {LockError} Before `work` starts: `WAIT_TIMEOUT`, `ABORTED`, `CONFIG_INVALID` outside a transaction or
 * in REPEATABLE READ, `LIMIT_EXCEEDED` if the lock table is full, `BACKEND_UNAVAILABLE` or `BACKEND_REJECTED`.
 * @throws {TypeError | RangeError} If an argument is invalid.
 */
export async function withTransactionLock<Result>(
  client: TransactionClient | QueryBuilderTransaction,
  names: string | readonly string[] | PrefixedNames,
  work: () => Result | PromiseLike<Result>,
  options: TransactionLockOptions = {},
): Promise<Result> {
  const run = runnerOf(client);
  const request = requestOf(withPrefix(names), options);
  if (typeof work !== "function")
    throw new TypeError("work must be a function; pass options as the fourth argument");
  throwIfAborted(request.signal);
  let row: Row;
  try {
    await waitInTransaction(run, request);
    row = await run(countHeld(request.keys));
  } catch (error) {
    throw LockError.is(error) ? error : lockFault(error);
  }
  if (row["isolation"] === "repeatable read") {
    throw new LockError(
      "CONFIG_INVALID",
      "postgres: a REPEATABLE READ transaction would not see the previous holder's changes; " +
        "use READ COMMITTED or SERIALIZABLE",
    );
  }
  if (Number(row["held"] ?? 0) < request.keys.length) {
    throw new LockError(
      "CONFIG_INVALID",
      "postgres: withTransactionLock was called outside a transaction; " +
        "pass a client on which BEGIN has run, or your query builder's transaction object",
    );
  }
  throwIfAborted(request.signal);
  return await work();
}

function requestOf(names: PrefixedNames, options: TransactionLockOptions): TransactionRequest {
  checkKeyOption(options.key);
  if ("key" in names && typeof names.key === "function") {
    throw new TypeError("key is an option; use withTransactionLock(client, names, work, { key })");
  }
  const keys = keysOf(names, options);
  const { shared = false } = options;
  // Earlier versions accepted null here, and `RequestInit.signal` uses it for "none".
  const waitMs = options.waitMs ?? undefined;
  const signal = options.signal ?? undefined;
  checkBoolean(shared, "shared");
  if (waitMs !== undefined && typeof waitMs !== "number")
    throw new TypeError(`waitMs must be a number, not ${typeof waitMs}`);
  if (waitMs !== undefined && !(waitMs >= 0))
    throw new RangeError(`waitMs must be 0 or greater, not ${waitMs}`);
  if (signal !== undefined && typeof signal?.aborted !== "boolean")
    throw new TypeError("signal must be an AbortSignal");
  refuseLeaseOptions(options as Row, names.prefix);
  return { keys, way: shared ? "shared" : "alone", waitMs, signal };
}

/** Refuses the options of other Holdfast calls that would be unsafe to ignore. */
function refuseLeaseOptions({ prefix, atMost, minHoldMs }: Row, usedPrefix: string): void {
  if ((prefix ?? usedPrefix) !== usedPrefix) {
    throw ignoredSettingError(
      "options.prefix",
      "withTransactionLock(client, { prefix, names }, work)",
    );
  }
  if ((atMost ?? 1) !== 1 || minHoldMs) {
    throw new TypeError(
      "withTransactionLock does not support atMost or minHoldMs; use locks.using() instead",
    );
  }
}

function keysOf(
  { prefix, names }: PrefixedNames,
  { key }: TransactionLockOptions,
): readonly string[] {
  if (!Array.isArray(names) || names.length === 0 || names.length > NAME_COUNT_MAX) {
    throw new TypeError(
      `names must be a string, an array of 1 to ${NAME_COUNT_MAX} strings, or { prefix, names }`,
    );
  }
  if (names.some((name) => typeof name !== "string" || name === "")) {
    throw new TypeError("lock names must be non-empty strings");
  }
  if (typeof prefix !== "string")
    throw new TypeError(`prefix must be a string, not ${typeof prefix}`);
  const keys = new Set(names.map((name: string) => advisoryKey({ prefix, key }, name)));
  return [...keys].sort((one, other) => (BigInt(one) < BigInt(other) ? -1 : 1));
}

function withPrefix(names: string | readonly string[] | PrefixedNames): PrefixedNames {
  if (typeof names === "string") return { prefix: DEFAULT_PREFIX, names: [names] };
  return Array.isArray(names) ? { prefix: DEFAULT_PREFIX, names } : Object(names);
}

function lockFault(cause: unknown): LockError {
  const fault = classifyError(unwrapError(cause));
  if (fault.reason === LOCK_TIMEOUT) {
    const message =
      "postgres: lock_timeout expired while waiting for the transaction lock; roll back the transaction";
    return new LockError("WAIT_TIMEOUT", message, { cause });
  }
  return faultError("postgres", fault, { outcome: "not-applied" });
}
