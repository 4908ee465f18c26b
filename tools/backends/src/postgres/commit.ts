import type { PostgresServer } from "@holdfast/test-servers";
import type { CommitProbe } from "../bench/bench-profile.ts";

/**
 * A transaction flushes only if it wrote something. An empty large object needs no privilege, also works where logical
 * messages are disabled, and reaches no consumer of logical replication.
 */
const WRITE = "SELECT lo_unlink(lo_create(0))";

/** The `synchronous_commit` of each provider's grants. Advisory locks wait for no standby, except for Neon's storage. */
const GRANT_LEVELS = {
  advisory:
    "CASE WHEN current_setting('synchronous_standby_names') LIKE '%walproposer%' THEN 'on' ELSE 'local' END",
  table: "'on'",
} as const;

export async function openCommitProbe(
  provider: keyof typeof GRANT_LEVELS,
  url: string,
  tls?: object,
): Promise<CommitProbe> {
  const { clientOfUrl } = await import("@holdfast/postgres/url-client");
  const client = await clientOfUrl(url, tls);
  // A lost connection also rejects the pending query.
  client.on("error", () => {});
  let connected: Promise<unknown> | undefined;
  const write = async (level: string) => {
    connected ??= client.connect();
    await connected;
    const text = `SELECT set_config('synchronous_commit', ${level}, true); ${WRITE}`;
    const statement = { text, rowMode: "array", types: { getTypeParser: () => String } } as const;
    await new Promise<void>((resolve, reject) => {
      client.query(statement, (error) => (error ? reject(error) : resolve()));
    });
  };
  return {
    flushed: () => write(GRANT_LEVELS[provider]),
    unflushed: () => write("'off'"),
    close: () => void client.end().catch(() => {}),
  };
}

/** With `commit_siblings = 0`, the server sleeps before every flush, also if no other transaction is active. */
export async function delayCommits(server: PostgresServer, delayMs: number): Promise<void> {
  await server.query(`
    ALTER ROLE ALL SET commit_siblings = 0;
    ALTER ROLE ALL SET commit_delay = ${Math.round(delayMs * 1_000)}`);
}
