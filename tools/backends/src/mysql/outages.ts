import type { MysqlServer } from "@holdfast/test-servers";
import type { Connection } from "mysql2/promise";
import type { Deployment } from "../fixture.ts";
import {
  ACCOUNT,
  type Footprint,
  largestFootprint,
  type OutageProfile,
  type ServerOutage,
  type SharedClient,
  withAccount,
} from "../outage-profile.ts";

const { user, password } = ACCOUNT;
/** The fixture's blocking connection uses the database `mysql`. */
const FOOTPRINT = `SELECT COUNT(*) AS connections, COALESCE(SUM(command <> 'Sleep'), 0) AS requests
  FROM information_schema.processlist WHERE db = 'app' AND id <> CONNECTION_ID()`;

export const mysqlOutages: OutageProfile<Deployment<MysqlServer>> = {
  limits: {
    footprint: { connections: 4, requests: 4 },
    replacementsPerMinute: 12,
  },
  footprint: ({ servers }) => largestFootprint(servers, footprintOn),
  async prepare(id, deployment) {
    const server = deployment.servers[0] as MysqlServer;
    if (id === "blocked") return blocked(server);
    // `read_only` does not restrict an administrator.
    const create = () =>
      server.query(
        `CREATE USER ${user} IDENTIFIED BY '${password}'; GRANT ALL ON app.* TO ${user}`,
      );
    await create();
    // Without TLS, MySQL needs this parameter to check a password.
    const url = `${withAccount(deployment.url)}?allowPublicKeyRetrieval=true`;
    if (id === "revoked") {
      // A session keeps the database privileges that it had when it connected.
      const reduce = `DROP USER ${user}; CREATE USER ${user} IDENTIFIED BY '${password}'; GRANT SELECT ON app.* TO ${user}`;
      return {
        url,
        needsReset: true,
        begin: () => server.query(reduce),
        end: () => server.query(`GRANT ALL ON app.* TO ${user}`),
      };
    }
    return {
      url,
      begin: () => server.query("SET GLOBAL read_only = 1"),
      end: () => server.query("SET GLOBAL read_only = 0"),
    };
  },
  shareClient,
  sharesConnections: true,
};

async function shareClient(url: string): Promise<SharedClient> {
  const { mysql } = await import("@holdfast/mysql");
  const { createPool } = await import("mysql2/promise");
  const pool = createPool(url);
  return {
    provider: mysql({ pool }),
    use: () => pool.query("SELECT 1"),
    [Symbol.asyncDispose]: () => pool.end().catch(ignoreLostConnection),
  };
}

/** A pool that is ended during an outage rejects with the error of a connection that it was still opening. */
function ignoreLostConnection(error: { readonly fatal?: boolean }): void {
  if (!error.fatal) throw error;
}

/** On MySQL, holds the table lock of `mysqldump`. On MariaDB, keeps a transaction open that has locked every row. */
function blocked(server: MysqlServer): ServerOutage {
  let connection: Connection | undefined;
  return {
    async begin() {
      const { createConnection } = await import("mysql2/promise");
      const [row] = await server.query("SELECT VERSION() LIKE '%MariaDB%' AS isMariadb");
      connection = await createConnection({ ...server.address, user: "app", database: "mysql" });
      connection.on("error", () => {});
      await connection.query("BEGIN");
      await connection.query(
        row?.["isMariadb"]
          ? "SELECT * FROM app.holdfast_locks FOR UPDATE"
          : "LOCK TABLES app.holdfast_locks READ LOCAL",
      );
    },
    end: async () => await connection?.end(),
  };
}

async function footprintOn(server: MysqlServer): Promise<Footprint> {
  const [row] = await server.query(FOOTPRINT);
  return { connections: Number(row?.["connections"]), requests: Number(row?.["requests"]) };
}
