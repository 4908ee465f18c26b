import { LockError } from "@holdfast/core";
import type { Finding } from "@holdfast/core/provider";
import type { SessionFacts } from "../driver/session-setup.ts";
import type { LockSession } from "../locks/lock-session.ts";
import { NOT_PERMITTED } from "../protocol/classify-error.ts";
import { problemOf } from "../protocol/unsuitable-server.ts";

/** Server settings and statistics, in addition to the session's properties. */
interface Facts extends SessionFacts {
  readonly fsync: string;
  readonly standbyNames: string;
  readonly standbyCount: number;
  readonly lockCount: number;
  readonly connectionCount: number;
  readonly connectionMax: number;
  readonly checkIntervalMs: number;
  readonly statementTimeoutMs: number;
  readonly lacking: string;
  readonly otherDatabases: string;
}

type Rule = (facts: Facts) => Finding | undefined;

/** The fractions of the lock table and of `max_connections` at which usage is reported. */
const FULL_SHARE = 0.5;
const CONNECTED_SHARE = 0.8;
/** A BIGINT column can store leases' fencing tokens up to timeline 511. */
const TIMELINE_WARNING = 256n;

const FACTS = `SELECT current_setting('fsync'), current_setting('synchronous_standby_names'),
  (SELECT count(*)::int FROM pg_stat_get_wal_senders()),
  (SELECT count(*)::int FROM pg_locks WHERE locktype = 'advisory'),
  (SELECT sum(numbackends)::int FROM pg_stat_database),
  current_setting('max_connections')::int,
  coalesce((SELECT setting::int FROM pg_settings WHERE name = 'client_connection_check_interval'), 0),
  (SELECT reset_val::int FROM pg_settings WHERE name = 'statement_timeout'),
  (SELECT coalesce(string_agg(oid::regprocedure::text, ', '), '') FROM pg_proc
    WHERE pronamespace = 'pg_catalog'::regnamespace AND 'bytea'::regtype <> ALL (proargtypes)
    AND (proname IN ('pg_logical_emit_message', 'pg_terminate_backend', 'pg_cancel_backend', 'pg_notify')
      OR (proname ~ '^pg_(try_)?advisory_' AND pronargs < 2))
    AND NOT has_function_privilege(oid, 'EXECUTE')),
  (SELECT coalesce(string_agg(DISTINCT datname, ', '), '') FROM pg_stat_activity
    WHERE datname <> current_database() AND application_name = current_setting('application_name'))`;
const RULES: readonly Rule[] = [
  ({ hasIdleTimeout }) =>
    warning(
      !hasIdleTimeout,
      "PostgreSQL before 14 has no idle_session_timeout: a paused process keeps its locks until it resumes, " +
        "and a disconnected process keeps them until TCP times out",
      "upgrade to PostgreSQL 14 or later, or have a supervisor kill unresponsive processes",
    ),
  ({ fsync }) =>
    error(
      fsync !== "on",
      "fsync is off: fencing tokens may repeat after an operating system crash or power loss",
      "set fsync = on, which slows every client's commits",
    ),
  ({ standbyNames, standbyCount }) =>
    warning(
      standbyNames !== "" || standbyCount > 0,
      "the server has standbys, and advisory locks are not replicated: a failover releases all locks",
      "check fencing tokens in the protected resource; they keep increasing after a promotion",
    ),
  ({ lockCount, lockTableSize }) =>
    warning(
      lockCount >= lockTableSize * FULL_SHARE,
      `${lockCount} advisory locks are in use, and the lock table has ${lockTableSize} entries for all lock types`,
      "hold fewer locks, use the PostgreSQL table in every process, or raise max_locks_per_transaction, which needs a restart. Raise it on standbys first, or they stop replaying",
    ),
  ({ connectionCount, connectionMax }) =>
    warning(
      connectionCount >= connectionMax * CONNECTED_SHARE,
      `${connectionCount} of ${connectionMax} connections are in use`,
      "lower connectionCountMax in each process, or raise max_connections, which needs a restart. Raise it on standbys first, or they stop replaying",
    ),
  ({ database, otherDatabases }) =>
    warning(
      otherDatabases !== "",
      `locks of database ${database} do not apply in other databases, but sessions with the same application_name exist in ${otherDatabases}`,
      "connect all processes that share locks to the same database",
    ),
  ({ checkIntervalMs, hasIdleTimeout }) =>
    warning(
      hasIdleTimeout && checkIntervalMs === 0,
      "the server cannot detect that a waiting client has disconnected (client_connection_check_interval is unavailable)",
      "limit waits with waitMs, or run the server on a platform that supports it, such as Linux",
    ),
  ({ statementTimeoutMs }) =>
    warning(
      statementTimeoutMs > 0,
      `statement_timeout is ${statementTimeoutMs} ms, which limits how long withTransactionLock can wait; leases are not affected`,
      "raise statement_timeout with SET LOCAL in transactions that must wait longer",
    ),
  ({ lacking }) =>
    error(
      lacking !== "",
      `the role lacks EXECUTE on ${lacking}`,
      "run GRANT EXECUTE ON FUNCTION for each function; PUBLIC has this privilege by default",
    ),
  ({ timeline }) =>
    warning(
      timeline >= TIMELINE_WARNING,
      `the server is on timeline ${timeline}; a BIGINT column holds tokens up to timeline 511`,
      "widen columns with fencing tokens to NUMERIC(20), which blocks their tables during the rewrite, or move to a new database cluster with fenceBase",
    ),
];

function finding(severity: Finding["severity"]) {
  return (isSo: boolean, what: string, remedy: string): Finding | undefined =>
    isSo ? { severity, what, remedy } : undefined;
}
const warning: ReturnType<typeof finding> = finding("warning");
const error: ReturnType<typeof finding> = finding("error");

/**
 * Reports server settings and missing privileges that endanger locks or tokens. An unsuitable endpoint, such
 * as a standby or a transaction pooler, is also reported as a finding. Changes nothing on the server.
 */
export async function examine(control: Promise<LockSession>): Promise<readonly Finding[]> {
  try {
    const session = await control;
    const facts = await factsOf(session);
    return RULES.map((rule) => rule(facts)).filter((each) => each !== undefined);
  } catch (reason) {
    // The error of a statement has a fault, and the error of a session that could not be opened has a cause.
    const { fault, cause, message } = Object(reason);
    if ((fault?.reason ?? cause?.code) === NOT_PERMITTED) {
      const what = message.replace(/; grant.*/, "");
      return [{ severity: "error", what, remedy: "grant the privilege, and run doctor again" }];
    }
    if (!LockError.is(reason)) throw reason;
    const problem = problemOf(reason);
    if (problem !== undefined) return [{ severity: "error", ...problem }];
    if (reason.code !== "CONFIG_INVALID") throw reason;
    return [
      {
        severity: "error",
        what: reason.message,
        remedy: "check the pg installation and the connection settings",
      },
    ];
  }
}

async function factsOf(session: LockSession): Promise<Facts> {
  const { facts } = session.session;
  const { result } = await session.query({ text: FACTS, rowMode: "array" });
  const [row = []] = result.rows;
  return {
    ...facts,
    fsync: String(row[0]),
    standbyNames: String(row[1]),
    standbyCount: Number(row[2]),
    lockCount: Number(row[3]),
    connectionCount: Number(row[4]),
    connectionMax: Number(row[5]),
    checkIntervalMs: Number(row[6]),
    statementTimeoutMs: Number(row[7]),
    lacking: String(row[8]),
    otherDatabases: String(row[9]),
  };
}
