import { type MysqlServer, mysqlKind, type ServerKind, startMysql } from "@holdfast/test-servers";
import type { LockClient } from "../bench/strategy.ts";
import { TABLE_WORKLOAD, tableStrategies, tableTargets } from "../bench/table-strategies.ts";
import { type BackendFixture, type Deployment, deploymentOf } from "../fixture.ts";
import { OUTAGE_CONNECTION_COUNT_MAX } from "../outage-profile.ts";
import { mysqlOutages } from "./outages.ts";

/** Production durability, and connections for the pools of all strategies at once. */
const BENCH_SETTINGS = {
  "max-connections": "300",
  "innodb-flush-log-at-trx-commit": "1",
  "sync-binlog": "1",
};
const OUTAGE_SETTINGS = { "max-connections": OUTAGE_CONNECTION_COUNT_MAX };
const BENCH_SETUP = "CREATE TABLE raw_locks (name VARBINARY(512) PRIMARY KEY)";
const COUNT =
  "SHOW GLOBAL STATUS WHERE Variable_name IN ('Com_insert', 'Com_update', 'Com_delete', 'Com_select')";

export const fixture: BackendFixture = mysqlFixture(mysqlKind, "MySQL", "test:all");

/** Defines the fixture of a server that implements the MySQL protocol. */
export function mysqlFixture(
  kind: ServerKind,
  title: string,
  suite: BackendFixture["suite"],
): BackendFixture<Deployment<MysqlServer>> {
  const id = kind.name;
  return {
    id,
    title,
    suite,
    programs: [kind],
    async start({ purpose } = {}) {
      const settings = {
        ...(purpose === "bench" && BENCH_SETTINGS),
        ...(purpose === "outage" && OUTAGE_SETTINGS),
      };
      // No adjustable clock: if it is behind the kernel's, InnoDB's timed waits end at once and its watchdog aborts.
      const server = await startMysql(kind, { settings });
      if (purpose === "bench") await server.query(BENCH_SETUP);
      return deploymentOf(server.url.replace("mysql", id), [server]);
    },
    outages: mysqlOutages,
    bench: {
      strategies: tableStrategies({
        id,
        title,
        packageName: "@holdfast/mysql",
        knexClient: "mysql2",
        openRaw,
      }),
      isFullOnly: true,
      workload: TABLE_WORKLOAD,
      traits: { failoverRisk: "with asynchronous replicas", url: `${id}://USER@HOST/DATABASE` },
      packages: ["mysql2", "knex"],
      targets: tableTargets(id),
      async calls(server) {
        const rows = await server.query(COUNT);
        return new Map(rows.map((row) => [String(row["Variable_name"]), Number(row["Value"])]));
      },
    },
  };
}

async function openRaw(url: string): Promise<LockClient<void>> {
  const { createPool } = await import("mysql2/promise");
  const pool = createPool(url);
  return {
    acquire: async (name) => void (await pool.execute("INSERT INTO raw_locks VALUES (?)", [name])),
    release: (name) => pool.execute("DELETE FROM raw_locks WHERE name = ?", [name]),
    close: () => pool.end(),
  };
}
