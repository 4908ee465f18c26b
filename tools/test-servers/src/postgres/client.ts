import type { Client } from "pg";
import type { ServerAddress } from "../harness/launch-plan.ts";

/** Connects as the superuser. `timeoutMs` limits the connection attempt and each query. */
export async function connectPostgres(
  { host, port }: ServerAddress,
  timeoutMs: number,
): Promise<Client> {
  // Loaded lazily, because most tests do not start PostgreSQL.
  const { default: pg } = await import("pg");
  const client = new pg.Client({
    host,
    port,
    user: "postgres",
    database: "postgres",
    ssl: false,
    connectionTimeoutMillis: timeoutMs,
    query_timeout: timeoutMs,
  });
  // Killing the server emits an error here. The pending query rejects as well.
  client.on("error", () => {});
  try {
    await client.connect();
    return client;
  } catch (cause) {
    await client.end().catch(() => {});
    throw cause;
  }
}
