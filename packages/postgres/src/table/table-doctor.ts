import type { Finding } from "@holdfast/core/provider";
import { IS_PUBLISHED } from "./table-shape.ts";

/** Each condition is SQL, in which `c` is the table's row in `pg_class` (null if the table does not exist). */
const CHECKS: readonly (Finding & { readonly when: string })[] = [
  {
    when: "current_setting('transaction_read_only') = 'on'",
    severity: "error",
    what: "the server is read-only, so it cannot grant locks",
    remedy: "connect to the primary",
  },
  {
    when: "current_setting('fsync') = 'off'",
    severity: "warning",
    what: "fsync is off, so a power failure can lose held locks",
    remedy: "set fsync = on, which slows every client's commits",
  },
  {
    when: "current_setting('server_encoding') NOT IN ('UTF8', 'SQL_ASCII')",
    severity: "warning",
    what: "the database is not UTF-8, so a name or description that it cannot encode fails every request in the same statement",
    remedy: "use a UTF-8 database, or only ASCII names and descriptions",
  },
  {
    when: "c.relpersistence <> 'p'",
    severity: "error",
    what: "the lock table is unlogged, so a crash or failover loses all held locks",
    remedy:
      "run ALTER TABLE ... SET LOGGED. If a publication would include the table, create it on every subscriber first, or their replication stops",
  },
  {
    when: "current_setting('synchronous_standby_names') = '' AND EXISTS (SELECT FROM pg_stat_replication)",
    severity: "warning",
    what: "replication is asynchronous, so a failover can lose held locks",
    remedy:
      "check fencing tokens at the resource, or set synchronous_standby_names. Locking then stops while the standby is down. So does every other commit, unless you first set synchronous_commit = local",
  },
  {
    when: "EXISTS (SELECT FROM pg_subscription_rel WHERE srrelid = c.oid)",
    severity: "error",
    what: "the lock table receives logical replication, so two servers can grant the same lock",
    remedy: "connect every process that takes locks to the publisher",
  },
  {
    when: "current_setting('transaction_isolation') IN ('repeatable read', 'serializable')",
    severity: "warning",
    what: "the isolation level is above read committed, so contended writes must be retried and renewals can fail",
    remedy:
      "give locks their own role, so that the application keeps its isolation level. For that role, run ALTER ROLE ... IN DATABASE ... SET default_transaction_isolation = 'read committed'. Also remove that setting from the connection's options",
  },
  {
    when: `EXISTS (SELECT FROM pg_attribute a JOIN pg_collation o ON o.oid = a.attcollation
      WHERE a.attrelid = c.oid AND a.attname = 'name' AND o.collname NOT IN ('C', 'POSIX'))`,
    severity: "error",
    what: "the name column is not compared by bytes, so names can be merged or missing from listings",
    remedy: 'if the table stores only locks, run ALTER TABLE ... ALTER name TYPE text COLLATE "C"',
  },
  {
    when: `EXISTS (SELECT FROM unnest('{SELECT,INSERT,UPDATE,DELETE}'::text[]) AS privilege
      WHERE NOT has_table_privilege(c.oid, privilege))`,
    severity: "error",
    what: "the role lacks a privilege on the lock table",
    remedy: "grant SELECT, INSERT, UPDATE and DELETE on the table",
  },
  {
    when: `c.oid IS NULL AND NOT EXISTS (SELECT FROM pg_namespace n
      WHERE n.nspname = (parse_ident($1))[1] AND has_schema_privilege(n.oid, 'CREATE'))`,
    severity: "error",
    what: "the lock table does not exist, and the role cannot create it",
    remedy:
      "as an administrator, create the schema if it is missing, and run the output of holdfast schema. Then grant the role SELECT, INSERT, UPDATE and DELETE on the table and USAGE on its schema",
  },
  {
    when: `c.oid IS NULL AND ${IS_PUBLISHED}`,
    severity: "error",
    what: "the lock table does not exist, and creating it would stop logical replication",
    remedy: "run the output of holdfast schema on every subscriber and then on this server",
  },
];

/** Takes the quoted table name, and returns one boolean column for each check. */
export function doctorSql(): string {
  return `SELECT ${CHECKS.map(({ when }, at) => `${when} AS "${at}"`).join()}
  FROM to_regclass($1::text) AS id LEFT JOIN pg_class c ON c.oid = id`;
}

export function tableFindings(facts: Readonly<Record<string, string>>): readonly Finding[] {
  return CHECKS.filter((_, at) => facts[at] === "t").map(({ when, ...finding }) => finding);
}
