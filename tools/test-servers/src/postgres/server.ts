import type { Client } from "pg";
import type { LaunchedServer } from "../harness/launched-server.ts";
import { ServerHandle } from "../harness/server-handle.ts";
import { connectPostgres } from "./client.ts";

const TIMEOUT_MS_DEFAULT = 10_000;

/** A PostgreSQL server with the database `postgres` and the superuser `postgres`, without a password. */
export class PostgresServer extends ServerHandle {
  /** The CA certificate, if the server was started with `tls`. */
  readonly ca: string | undefined;

  constructor(launched: LaunchedServer, ca?: string) {
    super(launched);
    this.ca = ca;
  }

  get url(): string {
    return `postgres://postgres@${this.host}:${this.port}/postgres`;
  }

  /** Runs one statement on a new connection and returns its rows. */
  async query(
    text: string,
    values: readonly unknown[] = [],
  ): Promise<readonly Readonly<Record<string, unknown>>[]> {
    const client = await this.connect();
    try {
      return (await client.query(text, [...values])).rows;
    } finally {
      await client.end();
    }
  }

  /** Opens a connection on which each call takes at most `timeoutMs`, 10,000 by default. */
  connect(timeoutMs: number = TIMEOUT_MS_DEFAULT): Promise<Client> {
    return connectPostgres(this.address, timeoutMs);
  }

  /** Promotes a standby, and resolves when it accepts writes. */
  async promote(): Promise<void> {
    await this.query("SELECT pg_promote(true, 60)");
  }

  /** The version that the server reports, for example `15.18`. */
  async version(): Promise<string> {
    const [row] = await this.query("SHOW server_version");
    return String(row?.["server_version"]).split(" ")[0] ?? "unknown";
  }
}
