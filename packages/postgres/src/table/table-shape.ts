/**
 * Takes the quoted table name, and fails if the table does not exist. A view has the keys of its base table.
 * The column names have no underscore, because a driver may convert them to camel case.
 */
export const SHAPE_SQL = `SELECT a.attname::text AS name, format_type(a.atttypid, NULL) AS type,
  c.relkind = 'v' OR EXISTS (SELECT FROM pg_index i WHERE i.indrelid = c.oid AND i.indisunique AND i.indimmediate
    AND i.indisvalid AND i.indpred IS NULL AND i.indnkeyatts = 1 AND i.indkey[0] = a.attnum) AS keyed
  FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid WHERE c.oid = $1::text::regclass`;

/**
 * True if a publication would include the new table `$1`. The catalog of published schemas exists only since
 * PostgreSQL 15, so it is reached through `pg_depend`.
 */
export const IS_PUBLISHED = `(EXISTS (SELECT FROM pg_publication WHERE puballtables)
  OR EXISTS (SELECT FROM pg_depend d JOIN pg_namespace n ON n.oid = d.refobjid
    WHERE d.classid = to_regclass('pg_catalog.pg_publication_namespace') AND d.refclassid = 'pg_namespace'::regclass
    AND n.nspname = (parse_ident($1::text))[1]))`;

const COLUMNS = ["name", "format", "stamp", "free_at", "body"];
/** These types would round or reject a time in microseconds. */
const NARROW_TYPES = ["smallint", "integer", "real", "double precision"];

/** Describes the first defect in the rows of {@link SHAPE_SQL}. */
export function shapeDefect(rows: readonly Readonly<Record<string, string>>[]): string | undefined {
  const columns = new Map(rows.map((row) => [row["name"], row]));
  const missing = COLUMNS.find((name) => !columns.has(name));
  if (missing !== undefined) return `the lock table has no column ${missing}`;
  if (columns.get("name")?.["keyed"] !== "t") return "the lock table has no unique key on name";
  const narrow = ["stamp", "free_at"].find((name) =>
    NARROW_TYPES.includes(columns.get(name)?.["type"] ?? ""),
  );
  return narrow && `the lock table's column ${narrow} is not a bigint`;
}
