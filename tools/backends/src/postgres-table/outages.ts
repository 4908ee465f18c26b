import type { PostgresServer } from "@holdfast/test-servers";
import type { Client } from "pg";
import type { Deployment } from "../fixture.ts";
import {
  ACCOUNT,
  type OutageProfile,
  type ServerOutage,
  type SharedClient,
  withAccount,
} from "../outage-profile.ts";
import { demoted, postgresFootprint, serverOf } from "../postgres/outages.ts";

const { user } = ACCOUNT;

export const postgresTableOutages: OutageProfile<Deployment<PostgresServer>> = {
  limits: {
    footprint: { connections: 4, requests: 4 },
    replacementsPerMinute: 12,
  },
  footprint: postgresFootprint,
  async prepare(id, deployment) {
    const server = serverOf(deployment);
    if (id === "read-only") return demoted(server);
    if (id === "blocked") return openMigration(server);
    await server.query(`CREATE USER ${user}; GRANT CREATE ON SCHEMA public TO ${user}`);
    return {
      url: withAccount(deployment.url),
      // The sessions of the dropped role stay open, and do not get the privileges of the new one.
      begin: () =>
        server.query(
          `REASSIGN OWNED BY ${user} TO postgres; DROP OWNED BY ${user}; DROP USER ${user}`,
        ),
      end: () => server.query(`CREATE USER ${user}; GRANT ALL ON holdfast_locks TO ${user}`),
    };
  },
  shareClient,
  sharesConnections: true,
};

async function shareClient(url: string): Promise<SharedClient> {
  const { postgresTable } = await import("@holdfast/postgres");
  const { default: pg } = await import("pg");
  // The probe counts only connections that have an application name.
  const pool = new pg.Pool({
    connectionString: url.replace("+table", ""),
    application_name: "app",
  });
  pool.on("error", () => {});
  return {
    provider: postgresTable({ pool }),
    use: () => pool.query("SELECT 1"),
    [Symbol.asyncDispose]: () => pool.end(),
  };
}

/** Keeps a transaction open that has locked the table, as a schema migration does. */
function openMigration(server: PostgresServer): ServerOutage {
  let client: Client | undefined;
  return {
    async begin() {
      client = await server.connect();
      await client.query("BEGIN; LOCK TABLE holdfast_locks");
    },
    end: async () => await client?.end(),
  };
}
