import { type PostgresServer, until } from "@holdfast/test-servers";
import type { Deployment } from "../fixture.ts";
import {
  ACCOUNT,
  type Footprint,
  OUTAGE_CONNECTION_COUNT_MAX,
  type OutageProfile,
  type ServerOutage,
  withAccount,
} from "../outage-profile.ts";

type PostgresDeployment = Deployment<PostgresServer>;

/** The fixture's own connections have no application name. */
const FOOTPRINT = `SELECT count(*) AS connections, count(*) FILTER (WHERE state = 'active') AS requests
  FROM pg_stat_activity WHERE backend_type = 'client backend' AND application_name <> ''`;
const END_SESSIONS = `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name <> ''`;
const WRITE_WAL = "SELECT pg_logical_emit_message(true, 'fixture', '')";
/** A cancelled wait completes the commit with a warning. */
const CANCEL_STANDBY_WAIT = `SELECT pg_cancel_backend(pid) FROM pg_stat_activity
  WHERE application_name = '' AND wait_event = 'SyncRep'`;

export const OUTAGE_SETTINGS: Readonly<Record<string, string>> = {
  max_connections: OUTAGE_CONNECTION_COUNT_MAX,
};

export const postgresOutages: OutageProfile<PostgresDeployment> = {
  limits: {
    footprint: { connections: 17, requests: 17 },
    replacementsPerMinute: 6,
  },
  footprint: postgresFootprint,
  async prepare(id, deployment) {
    const server = serverOf(deployment);
    if (id === "read-only") return demoted(server);
    if (id === "blocked") {
      // With this standby name, which is Neon's, new sessions wait for a confirmation of every token.
      // The server does not notice that a client has disconnected during that wait.
      const requireStandby = async (name: string): Promise<void> => {
        await server.query(`ALTER SYSTEM SET synchronous_standby_names = '${name}'`);
        await server.query("SELECT pg_reload_conf()");
      };
      return {
        needsReset: true,
        begin: () => requireStandby("walproposer").then(() => untilCommitsWait(server)),
        end: () => requireStandby(""),
      };
    }
    const create = () => server.query(`CREATE USER ${ACCOUNT.user}`);
    await create();
    return {
      url: withAccount(deployment.url),
      // Advisory locks need no privilege, so the sessions of a dropped role would keep working.
      begin: () => server.query(`DROP USER ${ACCOUNT.user}`).then(() => server.query(END_SESSIONS)),
      end: create,
    };
  },
};

/** Commits wait for a standby only after the checkpointer has reloaded the configuration, which a checkpoint delays. */
async function untilCommitsWait(server: PostgresServer): Promise<void> {
  const writer = await server.connect();
  try {
    await until("commits wait for the standby", async () => {
      let hasCommitted = false;
      let hasWaited = false;
      const commit = writer.query(WRITE_WAL).finally(() => {
        hasCommitted = true;
      });
      const cancellation = until("the commit ends", async () => {
        hasWaited ||= (await server.query(CANCEL_STANDBY_WAIT)).length > 0;
        return hasCommitted;
      });
      await Promise.all([commit, cancellation]);
      return hasWaited;
    });
  } finally {
    await writer.end();
  }
}

/** The database server of a deployment. A pooler comes after it. */
export function serverOf({ servers }: PostgresDeployment): PostgresServer {
  return servers[0] as PostgresServer;
}

export async function postgresFootprint(deployment: PostgresDeployment): Promise<Footprint> {
  const [row] = await serverOf(deployment).query(FOOTPRINT);
  return { connections: Number(row?.["connections"]), requests: Number(row?.["requests"]) };
}

/** Restarts the server as a standby, and promotes it at the end. */
export function demoted(server: PostgresServer): ServerOutage {
  return {
    async begin() {
      const [row] = await server.query("SHOW data_directory");
      await server.query(`COPY (SELECT) TO '${row?.["data_directory"]}/standby.signal'`);
      await server.restart({ keepData: true });
    },
    end: () => server.promote(),
  };
}
