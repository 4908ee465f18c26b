import { type PostgresServer, serverKinds, startPostgres } from "@holdfast/test-servers";
import { type BackendFixture, type Deployment, deploymentOf } from "../fixture.ts";
import { postgresBench, startMeteredPostgres } from "./bench.ts";
import { postgresFaults } from "./faults.ts";
import { OUTAGE_SETTINGS, postgresOutages } from "./outages.ts";

/** Enough for chaos workers with eight connections per client, and few enough for a fault to exhaust. */
const SETTINGS = { max_connections: "120" };
const LEFTOVERS = `
  SELECT format('session %s of %s, %s', pid, application_name, state) AS what
    FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()
  UNION ALL
  SELECT format('advisory lock %s:%s of session %s', classid, objid, pid)
    FROM pg_locks WHERE locktype = 'advisory'
  UNION ALL
  SELECT format('prepared transaction %s', gid) FROM pg_prepared_xacts`;
const RESET_FREES_LOCKS = "a reset frees the session's locks before a paused holder can notice";

export const fixture: BackendFixture<Deployment<PostgresServer>> = {
  id: "postgres",
  title: "PostgreSQL",
  programs: [serverKinds.postgres],
  suite: "test",
  async start({ purpose, newClock } = {}) {
    if (purpose === "bench") return await startMeteredPostgres();
    const settings = purpose === "outage" ? OUTAGE_SETTINGS : SETTINGS;
    const server = await startPostgres({ settings, clock: newClock?.() });
    return {
      ...deploymentOf(server.url, [server]),
      leftovers: async () => (await server.query(LEFTOVERS)).map(({ what }) => String(what)),
    };
  },
  outages: postgresOutages,
  bench: postgresBench,
  chaos: {
    about: "one PostgreSQL server",
    faults: postgresFaults,
    skips: { "connections-reset": RESET_FREES_LOCKS, "network-lossy": RESET_FREES_LOCKS },
    // The adapter rounds TTLs to a power of two in seconds.
    ttlsMs: [1_000, 2_000, 4_000],
    check: { endsBy: "session" },
  },
};
