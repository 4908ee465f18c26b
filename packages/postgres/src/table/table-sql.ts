import { ROW_FORMAT, type RowWrite } from "@holdfast/core/lease-table";
import { asLoginOf } from "../protocol/sql.ts";

/** Each statement is its own transaction and leaves no session state, so it works behind any pooler. */
export type TableSql = Readonly<
  Record<
    "table" | "create" | "writeOne" | "writeMany" | "read" | "readLatest" | "scan" | "remove",
    string
  >
>;

/** The parameters of a write, in order. `writeMany` takes an array for each. */
export const WRITE_PARAMETERS: readonly (readonly [field: keyof RowWrite, type: string])[] = [
  ["name", "text"],
  ["seenMark", "text"],
  ["snapshot", "text"],
  ["note", "text"],
  ["steps", "bigint"],
  ["keepUntilUs", "bigint"],
  ["lifeUs", "bigint"],
];

/**
 * Selects the running statements that contain the start of one of `$1` and are older than `$2` milliseconds. The server
 * truncates their text, and a tracer may put a comment before it. A statement that waits for its dead client does not
 * show that the table is blocked.
 */
export const RUNNING_SQL: string = `SELECT 1 AS found
  FROM pg_stat_get_activity(nullif(${asLoginOf("pg_backend_pid()")}, pg_backend_pid())) a
    JOIN pg_database d ON d.oid = a.datid, unnest($1::text::text[]) AS text
  WHERE d.datname = current_database() AND a.state = 'active' AND a.wait_event_type IS DISTINCT FROM 'Client'
  AND strpos(a.query, left(text, 300)) > 0
  AND a.query_start < statement_timestamp() - $2::text::float8 * interval '1 millisecond'`;

const NOW = "(date_part('epoch', statement_timestamp()) * 1000000)::bigint";
/**
 * Makes this commit wait for the disk and for synchronous standbys, and warn if that wait is cancelled, whatever the
 * session's settings are.
 */
const DURABLE = `set_config('synchronous_commit', 'on', true) ||
    set_config('client_min_messages', 'warning', true) AS durable`;

/** Returns the expression for the parameter with this number and type. */
type Parameter = (number: number, type: string) => string;

export const typedParameter: Parameter = (number, type) => `$${number}::${type}`;

/** For drivers that are sent only strings. The subquery parses an array once instead of once per row. */
export const textParameter: Parameter = (number, type) =>
  type.endsWith("[]") ? `(SELECT $${number}::text::${type})::${type}` : `$${number}::text::${type}`;

export function tableSql(schema: string, name: string, parameter: Parameter): TableSql {
  const table = `${quote(schema)}.${quote(name)}`;
  // Limits waits for row locks, so that a statement that the client has abandoned does not keep occupying a connection.
  const bounded = `set_config('lock_timeout', '5s', true) IS NOT NULL`;
  const scalars = WRITE_PARAMETERS.map(([, type], at) => parameter(at + 1, type));
  const arrays = WRITE_PARAMETERS.map(([, type], at) => parameter(at + 1, `${type}[]`));
  const names = parameter(1, "text[]");
  const columns = WRITE_PARAMETERS.map(([field]) => `w.${field}`);
  const writes = `unnest(${arrays.join()}) AS w(${WRITE_PARAMETERS.map(([field]) => field).join()})`;
  const upsert = (source: string, update: string): string =>
    `INSERT INTO ${table} AS t (name, format, stamp, free_at, body) ${source} WHERE ${bounded}
    ON CONFLICT (name) DO UPDATE SET (stamp, free_at, body) = (${update}) WHERE t.format = ${ROW_FORMAT}
    RETURNING name, format, body, stamp AS now, ${DURABLE}`;
  const elements = arrays.map((array) => `(${array})[at]`);
  const read = `SELECT name, format, body, ${NOW} AS now FROM ${table} WHERE name = ANY(${names})`;
  return {
    table,
    create: `CREATE TABLE IF NOT EXISTS ${table} (
  name text COLLATE "C" PRIMARY KEY,
  format smallint NOT NULL,
  stamp bigint NOT NULL,
  free_at bigint NOT NULL,
  body text NOT NULL
) WITH (fillfactor = 50, vacuum_truncate = false);`,
    writeOne: upsert(newRow(scalars), updatedColumns(scalars)),
    writeMany: upsert(
      `${newRow(columns)} FROM ${writes}`,
      `SELECT ${updatedColumns(elements)} FROM array_position(${names}, t.name) AS at`,
    ),
    read,
    // A standby may lag, so it returns no rows. The write that follows then reports that the server is read-only.
    readLatest: `${read} AND current_setting('transaction_read_only') = 'off'`,
    scan: `SELECT name, ${NOW} - free_at AS idle FROM ${table} WHERE name >= $1
      ORDER BY name LIMIT ${parameter(2, "bigint")}`,
    remove: `DELETE FROM ${table} WHERE name = ANY(ARRAY(SELECT name FROM ${table}
      WHERE name = ANY(${names}) AND free_at < ${NOW} - ${parameter(2, "bigint")} FOR UPDATE SKIP LOCKED))`,
  };
}

function newRow([name, , , note, , , life]: readonly string[]): string {
  return `SELECT ${name}, ${ROW_FORMAT}, ${NOW}, ${NOW} + ${life}, concat(${note}, ${NOW}, ';')`;
}

/** Implements {@link RowWrite}. `excluded.stamp` is the server's time. */
function updatedColumns([
  ,
  mark,
  snapshot,
  note,
  steps,
  keepUntil,
  life,
]: readonly string[]): string {
  const next = `greatest(t.stamp + ${steps}, excluded.stamp)`;
  const isUnchanged = `right(t.body, length(${mark})) = ${mark}`;
  const kept = `CASE WHEN t.free_at <= ${next} THEN ''
    WHEN strpos(t.body, ${mark}) > 0 THEN ${snapshot} || split_part(t.body, ${mark}, 2) ELSE t.body END`;
  return `${next},
    greatest(CASE WHEN ${isUnchanged} THEN ${keepUntil} ELSE t.free_at END, ${next} + ${life}),
    concat(${kept}, ${note}, ${next}, ';')`;
}

function quote(identifier: string): string {
  return `"${identifier.replaceAll('"', '""')}"`;
}
