import { Socket } from "node:net";
import pg from "pg";
import type { ProbeClient } from "./probe-client.ts";

const TIMEOUT_MS = 600;
/** Takes a lock, runs long enough to be cancelled, and returns the server's time. */
const STATEMENT = `
  SELECT pg_try_advisory_xact_lock(1, 5), pg_sleep(0.02),
    extract(epoch FROM clock_timestamp())::float8 * 1000 AS now`;

/** A client that can be closed without a response from the server. */
class DestroyableClient extends pg.Client {
  readonly #socket: Socket;

  constructor(config: pg.ClientConfig) {
    const socket = new Socket();
    super({ ...config, stream: () => socket });
    this.#socket = socket;
  }

  /** A graceful end() would hang on an unresponsive server. */
  destroy(): void {
    void this.end().catch(() => {});
    this.#socket.destroy();
  }
}

/** Runs the statement on a persistent session and on a new session. */
export class PostgresProbeClient implements ProbeClient {
  readonly #at: { readonly host: string; readonly port: number };
  #session: DestroyableClient | undefined;

  constructor(at: { readonly host: string; readonly port: number }) {
    this.#at = at;
  }

  async send(): Promise<number> {
    try {
      this.#session ??= await this.#connect();
      await this.#session.query(STATEMENT);
    } catch (error) {
      await this.close();
      throw error;
    }
    const fresh = await this.#connect();
    try {
      const { rows } = await fresh.query(STATEMENT);
      return Number(rows[0]?.now);
    } finally {
      fresh.destroy();
    }
  }

  async close(): Promise<void> {
    const session = this.#session;
    this.#session = undefined;
    session?.destroy();
  }

  async #connect(): Promise<DestroyableClient> {
    const client = new DestroyableClient({
      ...this.#at,
      user: "postgres",
      database: "postgres",
      connectionTimeoutMillis: TIMEOUT_MS,
      query_timeout: TIMEOUT_MS,
    });
    client.on("error", () => {});
    try {
      await client.connect();
      return client;
    } catch (error) {
      client.destroy();
      throw error;
    }
  }
}
