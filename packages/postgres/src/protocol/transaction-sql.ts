import type { TransactionKey } from "./lock-key.ts";
import { type AdvisoryMode, SUFFIX } from "./sql.ts";

/**
 * The statements of transaction locks. They have no bind parameters, because each query builder has its
 * own syntax for those. Only integers are interpolated: names are hashed first. Column names are single words, which
 * case mappers leave alone.
 */

/**
 * In REPEATABLE READ the snapshot is taken before the lock is granted, so it would miss the previous holder's
 * changes. No lock is taken there. In SERIALIZABLE, the server detects the conflict if that holder used the same level.
 */
const IS_ALLOWED = "current_setting('transaction_isolation') <> 'repeatable read'";
const ISOLATION = "current_setting('transaction_isolation') AS isolation";

function bitsOf(keys: readonly TransactionKey[]): string {
  return `'{${keys.map(({ bits }) => bits).join(",")}}'`;
}

function pairFlagsOf(keys: readonly TransactionKey[]): string {
  return `'{${keys.map(({ isPair }) => isPair).join(",")}}'`;
}

/** One row per key, with the columns that {@link callOnKey} reads. */
function rowsOf(bits: string, pairFlags: string): string {
  return `unnest(${bits}::bigint[], ${pairFlags}::boolean[]) AS wanted (k, is_pair)`;
}

function keyRows(keys: readonly TransactionKey[]): string {
  return rowsOf(bitsOf(keys), pairFlagsOf(keys));
}

function callOnKey(lock: string): string {
  return `CASE WHEN is_pair THEN ${lock}((k >> 32)::int, k::bit(32)::int) ELSE ${lock}(k) END`;
}

/** Waits for the locks in order. The cast is for Prisma, which cannot read a `void` column. */
export function lockAll(keys: readonly TransactionKey[], way: AdvisoryMode): string {
  return `SELECT (${callOnKey(`pg_advisory_xact_lock${SUFFIX[way]}`)})::text FROM ${keyRows(keys)} WHERE ${IS_ALLOWED}`;
}

/**
 * Takes one lock if it is free. `inside` is 1 if an earlier statement provably began the transaction. The timestamps
 * prove that only in the simple query protocol: the extended protocol, which lists an unnamed cursor, reads the clock
 * for each of a statement's messages.
 */
export function tryLock(key: TransactionKey, way: AdvisoryMode): string {
  return `SELECT (CASE WHEN ${IS_ALLOWED} THEN ${callOnKey(`pg_try_advisory_xact_lock${SUFFIX[way]}`)} END)::int AS held,
    (statement_timestamp() <> transaction_timestamp() AND NOT EXISTS (SELECT FROM pg_cursors WHERE name = ''))::int AS inside,
    ${ISOLATION} FROM ${keyRows([key])}`;
}

/** Sets the arguments of {@link lockWithinSlice}, whose constant text takes one entry in `pg_stat_statements`. */
export function prepareSlice(keys: readonly TransactionKey[], sliceMs: number): string {
  return `SELECT set_config('holdfast.keys', ${bitsOf(keys)}, true) AS keys,
    set_config('holdfast.pairs', ${pairFlagsOf(keys)}, true) AS pairs,
    set_config('holdfast.slice', '${sliceMs} ms', true) AS slice`;
}

/**
 * Waits for the locks until one common deadline. A timeout rolls back only this block, which releases the
 * locks it took, restores `lock_timeout` and leaves the user's transaction usable.
 */
export function lockWithinSlice(way: AdvisoryMode): string {
  const rows = rowsOf("current_setting('holdfast.keys')", "current_setting('holdfast.pairs')");
  return `DO $$ DECLARE
    original text := current_setting('lock_timeout');
    deadline timestamptz := clock_timestamp() + nullif(current_setting('holdfast.slice', true), '')::interval;
    k bigint;
    is_pair boolean;
  BEGIN
    IF deadline IS NULL OR NOT (${IS_ALLOWED}) THEN RETURN; END IF;
    FOR k, is_pair IN SELECT * FROM ${rows} LOOP
      PERFORM set_config('lock_timeout',
        greatest(1, ceil(extract(epoch FROM deadline - clock_timestamp()) * 1000))::int::text, true);
      PERFORM ${callOnKey(`pg_advisory_xact_lock${SUFFIX[way]}`)};
    END LOOP;
    PERFORM set_config('lock_timeout', original, true);
  EXCEPTION WHEN lock_not_available THEN PERFORM set_config('holdfast.slice', 'expired', true);
  END $$`;
}

/** Returns whether the last slice timed out. */
export const SLICE_RESULT =
  "SELECT (current_setting('holdfast.slice', true) = 'expired')::int AS expired";

/** Returns the session's own limit on a lock wait (null if there is none) and its `deadlock_timeout`, in milliseconds. */
export const SERVER_TIMEOUTS: string = `SELECT min(nullif(setting::int, 0)) FILTER (WHERE name <> 'deadlock_timeout') AS timeout,
  min(setting::int) FILTER (WHERE name = 'deadlock_timeout') AS deadlock
  FROM pg_settings WHERE name IN ('lock_timeout', 'statement_timeout', 'deadlock_timeout')`;

/** Counts the locks still held. Outside a transaction they ended with the statement that took them. */
export function countHeld(keys: readonly TransactionKey[]): string {
  return `SELECT count(*)::int AS held, ${ISOLATION}
    FROM pg_locks WHERE pid = pg_backend_pid() AND granted AND locktype = 'advisory'
    AND (classid::bigint << 32 | objid::bigint, objsubid = 2) IN (SELECT * FROM ${keyRows(keys)})`;
}
