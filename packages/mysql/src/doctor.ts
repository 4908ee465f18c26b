import type { Finding } from "@holdfast/core/provider";
import { type Sql, sql } from "./sql.ts";
import type { Statements } from "./statements.ts";

export type TextRow = Readonly<Record<string, string | undefined>>;
type Query = (statement: Sql) => Promise<readonly TextRow[]>;

/** Returns a server variable, a column of `describe()` or `access`. Empty if the server has no such value. */
type Fact = (name: string) => string;

const isSemisynchronous = (fact: Fact): boolean =>
  ["master", "source"].some(
    (role) =>
      fact(`rpl_semi_sync_${role}_enabled`) === "ON" &&
      fact(`rpl_semi_sync_${role}_wait_point`) === "AFTER_SYNC",
  );

const CHECKS: readonly (Finding & { when(fact: Fact): boolean })[] = [
  {
    when: (fact) => !["", "OFF"].includes(fact("read_only")),
    severity: "error",
    what: "the server is read-only, so it cannot grant locks",
    remedy: "connect to the primary",
  },
  {
    when: (fact) => !["", "InnoDB"].includes(fact("engine")),
    severity: "error",
    what: "the lock table does not use InnoDB, so a crash can lose held locks",
    remedy: "if the table stores only locks, run ALTER TABLE ... ENGINE = InnoDB",
  },
  {
    when: (fact) => !["", "varbinary"].includes(fact("name_type")),
    severity: "error",
    what: "the name column is not compared by bytes, so different names can be merged",
    remedy:
      "if the table stores only locks, run ALTER TABLE ... MODIFY name VARBINARY(512) NOT NULL",
  },
  {
    when: (fact) => fact("access") === "denied",
    severity: "error",
    what: "the user lacks a privilege on the lock table",
    remedy: "grant SELECT, INSERT, UPDATE and DELETE on the table",
  },
  {
    when: (fact) => fact("innodb_flush_log_at_trx_commit") === "0",
    severity: "error",
    what: "innodb_flush_log_at_trx_commit is 0, so a server crash can lose held locks",
    remedy:
      "set innodb_flush_log_at_trx_commit = 1. It slows every client's commits, so consider a separate server for locks",
  },
  {
    when: (fact) =>
      fact("innodb_flush_log_at_trx_commit") === "2" ||
      (fact("log_bin") === "ON" && fact("sync_binlog") !== "1"),
    severity: "warning",
    what: "commits are not flushed to disk, so a power failure can lose held locks",
    remedy:
      "set innodb_flush_log_at_trx_commit = 1 and sync_binlog = 1. They slow every client's commits, so consider a separate server for locks",
  },
  {
    when: (fact) => Number(fact("replica_count")) > 0 && !isSemisynchronous(fact),
    severity: "warning",
    what: "replication is asynchronous, so a failover can lose held locks",
    remedy:
      "check fencing tokens at the resource, or enable semisynchronous replication with the wait point AFTER_SYNC. While no replica is up, every client's commits then wait until its timeout",
  },
  {
    when: (fact) =>
      fact("wsrep_on") === "ON" || fact("group_replication_single_primary_mode") === "OFF",
    severity: "warning",
    what: "the cluster has several primaries, so a node whose clock is ahead can end leases early",
    remedy: "connect every process that takes locks to the same node",
  },
];

export async function findings(statements: Statements, query: Query): Promise<readonly Finding[]> {
  const variables = await query(sql`SHOW GLOBAL VARIABLES`);
  const [table] = await query(statements.describe());
  const facts: TextRow = {
    ...Object.fromEntries(variables.map((row) => [row["Variable_name"], row["Value"]])),
    ...table,
    access: await accessOf(statements, query),
  };
  return CHECKS.filter(({ when }) => when((name) => facts[name] ?? "")).map(
    ({ when, ...finding }) => finding,
  );
}

async function accessOf(statements: Statements, query: Query): Promise<"denied" | undefined> {
  try {
    for (const probe of statements.privilegeProbes()) await query(probe);
  } catch (error) {
    const { code, fatal } = Object(error);
    if (fatal) throw error;
    if (/ACCESS_DENIED/.test(code)) return "denied";
  }
  return undefined;
}
