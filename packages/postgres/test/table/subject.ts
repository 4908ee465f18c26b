import type { TableSubject } from "@holdfast/table-tests";
import { type PostgresServer, startPgBouncer, startPostgres } from "@holdfast/test-servers";
import { postgresTable } from "../../src/index.ts";

/** With these settings, a crash loses recent commits unless their statements override `synchronous_commit`. */
const UNFLUSHED = { synchronous_commit: "off", wal_writer_delay: "10s" };
const COUNT =
  "SELECT sum(calls) AS calls FROM pg_stat_statements WHERE query NOT LIKE '%pg_stat_statements%'";

/** PostgreSQL behind PgBouncer in transaction mode. */
export async function startSubject(): Promise<TableSubject & { readonly server: PostgresServer }> {
  const server = await startPostgres({
    settings: { ...UNFLUSHED, shared_preload_libraries: "pg_stat_statements" },
  });
  await server.query("CREATE EXTENSION pg_stat_statements");
  const pooler = await startPgBouncer({ server, poolMode: "transaction" });
  return {
    name: "postgres-table",
    server,
    address: pooler.address,
    childModule: new URL("conformance-child.mjs", import.meta.url).href,
    urlOf: ({ host, port }) => `postgres://postgres@${host}:${port}/postgres`,
    open: (url, options) => postgresTable({ url, ...options }),
    async bodies(prefix) {
      const rows = await pooler.query(
        "SELECT body FROM holdfast_locks WHERE starts_with(name, $1)",
        [prefix],
      );
      return rows.map(({ body }) => String(body));
    },
    setFormat: (name, format) =>
      server.query("UPDATE holdfast_locks SET format = $2 WHERE name = $1", [name, format]),
    advanceStamp: (name, us) =>
      server.query("UPDATE holdfast_locks SET stamp = stamp + $2 WHERE name = $1", [name, us]),
    async blockWrites() {
      const client = await server.connect();
      await client.query("BEGIN; LOCK TABLE holdfast_locks");
      return () => client.end();
    },
    blockedCount: async () => (await server.query("SELECT FROM pg_locks WHERE NOT granted")).length,
    remove: (name) =>
      server.query("DELETE FROM holdfast_locks WHERE name = coalesce($1, name)", [name]),
    statementCount: async () => Number((await server.query(COUNT))[0]?.["calls"]),
    stop: () => Promise.all([pooler.stop(), server.stop()]),
  };
}
