import {
  type PostgresServer,
  serverKinds,
  startPgBouncer,
  startPostgres,
} from "@holdfast/test-servers";
import type { LockClient } from "../bench/strategy.ts";
import { TABLE_WORKLOAD, tableStrategies, tableTargets } from "../bench/table-strategies.ts";
import { type BackendFixture, type Deployment, deploymentOf } from "../fixture.ts";
import { delayCommits, openCommitProbe } from "../postgres/commit.ts";
import { OUTAGE_SETTINGS } from "../postgres/outages.ts";
import { postgresTableOutages } from "./outages.ts";

const id = "postgres-table";
const BENCH_SETTINGS = {
  fsync: "on",
  max_connections: "300",
  shared_preload_libraries: "pg_stat_statements",
};
const BENCH_SETUP =
  "CREATE EXTENSION pg_stat_statements; CREATE TABLE raw_locks (name text PRIMARY KEY)";
/** `pg_stat_statements` omits failed statements, such as verrou's refused inserts. Each of them is a rollback. */
const COUNT = `SELECT coalesce(sum(calls), 0) + (SELECT sum(xact_rollback) FROM pg_stat_database) AS calls
  FROM pg_stat_statements WHERE query NOT LIKE '%pg_stat_statements%'`;

export const fixture: BackendFixture<Deployment<PostgresServer>> = {
  id,
  title: "PostgreSQL table",
  programs: [serverKinds.postgres, serverKinds.pgbouncer],
  suite: "test",
  async start({ purpose, newClock } = {}) {
    const settings = {
      ...(purpose === "bench" && BENCH_SETTINGS),
      ...(purpose === "outage" && OUTAGE_SETTINGS),
    };
    const server = await startPostgres({ settings, clock: newClock?.() });
    // A pooler would hide how many connections the provider uses, and which account.
    if (purpose === "outage") return deploymentOf(tableUrl(server), [server]);
    try {
      if (purpose === "bench") {
        await server.query(BENCH_SETUP);
        return deploymentOf(tableUrl(server), [server]);
      }
      const pooler = await startPgBouncer({ server, poolMode: "transaction" });
      return deploymentOf(tableUrl(pooler), [server, pooler]);
    } catch (error) {
      await server.stop();
      throw error;
    }
  },
  outages: postgresTableOutages,
  bench: {
    strategies: tableStrategies({
      id,
      title: "PostgreSQL",
      packageName: "@holdfast/postgres",
      knexClient: "pg",
      openRaw,
    }),
    isFullOnly: true,
    programs: [serverKinds.postgres],
    workload: { ...TABLE_WORKLOAD, isDefault: true },
    traits: {
      failoverRisk: "with asynchronous replicas",
      url: "postgres+table://USER@HOST/DATABASE",
    },
    packages: ["pg", "knex"],
    targets: tableTargets(id),
    openCommitProbe: (url, tls) => openCommitProbe("table", url, tls),
    delayCommits,
    async calls(server) {
      const [row] = await server.query(COUNT);
      return new Map([["statement", Number(row?.["calls"])]]);
    },
  },
  chaos: { about: "one PostgreSQL server behind PgBouncer in transaction mode" },
};

function tableUrl({ url }: PostgresServer): string {
  return url.replace("postgres:", "postgres+table:");
}

async function openRaw(url: string): Promise<LockClient<void>> {
  const { default: pg } = await import("pg");
  // By default, the pool would close its connections between the slices of a long round.
  const pool = new pg.Pool({ connectionString: url.replace("+table", ""), idleTimeoutMillis: 0 });
  return {
    acquire: async (name) => void (await pool.query("INSERT INTO raw_locks VALUES ($1)", [name])),
    release: (name) => pool.query("DELETE FROM raw_locks WHERE name = $1", [name]),
    close: () => pool.end(),
  };
}
