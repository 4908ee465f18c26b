import { type Lock, ofKey, SUFFIX, TRUE } from "./sql.ts";
import type { PlainStatement, PostgresResult, PreparedStatement } from "./statement.ts";

/**
 * The statements of a parked wait; see `Parking`. Its session holds two advisory locks with two-integer keys. The
 * marker is shared and derived from the lock's key. The ticket is exclusive, and its key is the start of the wait in
 * microseconds. Neither affects who can hold the lock.
 */

/** Keeps markers away from the small keys that applications use. It is "Holdfast" in ASCII. */
const MARKER_MASK = 0x486f6c6466617374n;

/** The two arguments that address the same 64 bits in the key space of integer pairs. */
function pairOf(bits: string): string {
  return `(${bits} >> 32)::int, (${bits})::bit(32)::int`;
}

const MARKER = `($1::bigint # ${MARKER_MASK})`;
const BITS = "(l.classid::bigint << 32 | l.objid::bigint)";
const IS_PAIR = `l.locktype = 'advisory' AND l.objsubid = 2 AND l.granted
    AND l.database = (SELECT oid FROM pg_database WHERE datname = current_database())`;

/** Matches the markers in `pg_locks AS l`. */
export const OF_ANY_MARKER: string = `${IS_PAIR} AND l.mode = 'ShareLock'`;
/** The key of the lock for which a marker's session waits. */
export const MARKED_KEY: string = `(${BITS} # ${MARKER_MASK})`;

/** Returns the ticket, or no row if another wait has the same ticket. */
export function takeTicket(key: string, waitedMs: number): PreparedStatement {
  const text = `SELECT ticket::text
    FROM (SELECT (extract(epoch FROM statement_timestamp()) * 1000000)::bigint - $2::bigint AS ticket) AS own
    WHERE CASE WHEN pg_try_advisory_lock(${pairOf("ticket")}) THEN pg_try_advisory_lock_shared(${pairOf(MARKER)}) END`;
  return {
    name: "holdfast_take_ticket",
    text,
    values: [key, String(Math.round(waitedMs * 1_000))],
  };
}

export function returnTicket(key: string, ticket: string): PreparedStatement {
  const text = `SELECT pg_advisory_unlock_shared(${pairOf(MARKER)}), pg_advisory_unlock(${pairOf("$2::bigint")})`;
  return { name: "holdfast_return_ticket", text, values: [key, ticket] };
}

function ticketBeforeText(key: string, ticket: string): string {
  return `SELECT max(ticket)::text FROM (
      SELECT max(${BITS}) FILTER (WHERE l.mode = 'ExclusiveLock') AS ticket FROM pg_locks AS l WHERE ${IS_PAIR}
      GROUP BY l.pid HAVING bool_or(l.mode = 'ShareLock' AND ${MARKED_KEY} = ${key}::bigint)
    ) AS parked WHERE ticket < ${ticket}::bigint`;
}

/** Returns the latest earlier ticket for the same lock, or null if this ticket is the first. */
export function ticketBefore(key: string, ticket: string): PreparedStatement {
  const text = ticketBeforeText("$1", "$2");
  return { name: "holdfast_ticket_before", text, values: [key, ticket] };
}

/** The sessions that hold a lock. */
export interface Holders {
  /** Equal for the same sessions. */
  readonly pids: string;
  readonly areShared: boolean;
}

function holdersText(key: string): string {
  return `SELECT string_agg(l.pid::text, ' ' ORDER BY l.pid), bool_or(l.mode = 'ShareLock')::text
    FROM pg_locks AS l WHERE l.granted AND ${ofKey(key)}`;
}

/** Read the result with {@link holdersOf}. */
export function readHolders(key: string): PreparedStatement {
  // The first waiter of a semaphore holds the key for a moment whenever it polls.
  const hasTurn = `l.pid IN (SELECT l.pid FROM pg_locks AS l WHERE l.granted AND ${ofKey("~$1")})`;
  const text = `${holdersText("$1")} AND NOT ${hasTurn}`;
  return { name: "holdfast_holders", text, values: [key], watches: true };
}

export function holdersOf({ rows }: PostgresResult): Holders {
  const [pids, areShared] = rows[0] ?? [];
  return { pids: String(pids ?? ""), areShared: areShared === TRUE };
}

const AWAITED = "current_setting('holdfast.wait')::bigint";
const WAS_FREE = "SELECT current_setting('holdfast.free')";

/**
 * Waits until `lock` could be taken, without keeping it: a transaction lock ends with the statement. The block keeps
 * the timeout out of the server's log.
 */
function awaitFree(lock: string, bits: string, sliceMs: number): string {
  return `SELECT set_config('lock_timeout', '${sliceMs}', true), set_config('holdfast.wait', '${bits}', true),
set_config('holdfast.free', 'no', true);
DO $$ BEGIN PERFORM ${lock}, set_config('holdfast.free', 'yes', true); EXCEPTION WHEN lock_not_available THEN END $$`;
}

/**
 * Waits for one slice until the ticket is returned, and then probes `keys`. Read the result with {@link wasFree} and
 * {@link wasUnclaimed}.
 */
export function awaitTicket(
  ticket: string,
  keys: readonly string[],
  sliceMs: number,
): PlainStatement {
  const wait = awaitFree(`pg_advisory_xact_lock_shared(${pairOf(AWAITED)})`, ticket, sliceMs);
  const probes = keys.map((key) => `pg_try_advisory_xact_lock_shared('${key}'::bigint)`);
  const text = `${wait}; SELECT (${probes.join(" AND ")})::text, (${WAS_FREE})`;
  return { text, rowMode: "array" };
}

/** Whether no session held or awaited a probed key exclusively. */
export function wasUnclaimed({ rows }: PostgresResult): boolean {
  return rows[0]?.[0] === TRUE;
}

/**
 * Waits for one slice until the lock is free. Read the result with {@link wasFree}, {@link holdersOf} and
 * {@link previousOf}.
 */
export function awaitLock({ key, way }: Lock, ticket: string, sliceMs: number): PlainStatement {
  const wait = awaitFree(`pg_advisory_xact_lock${SUFFIX[way]}(${AWAITED})`, key, sliceMs);
  const text = `${wait}; SELECT * FROM (${holdersText(`'${key}'`)}) AS holders,
    (${ticketBeforeText(`'${key}'`, `'${ticket}'`)}) AS previous, (${WAS_FREE}) AS free`;
  return { text, rowMode: "array" };
}

/** The latest earlier ticket at the end of the slice. */
export function previousOf({ rows }: PostgresResult): unknown {
  return rows[0]?.at(-2) ?? undefined;
}

export function wasFree({ rows }: PostgresResult): boolean {
  return rows[0]?.at(-1) === "yes";
}
