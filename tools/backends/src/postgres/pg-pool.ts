import type { PoolClient } from "pg";
import { type LockClient, NO_ABILITIES, requireUrl, type Strategy } from "../bench/strategy.ts";

/** The lock that applications write without a library. Each holder and each waiter occupies a connection. */
export const pgPool: Strategy = {
  id: "pg-pool",
  about: "pg_advisory_lock on a plain pg pool of 10 connections, without fencing tokens",
  isPeer: true,
  backend: "postgres",
  abilities: { ...NO_ABILITIES, waitsWithoutPolling: true, renewal: true, fairness: true },
  comparedWith: ["raw-pg"],
  waits: true,
  holdsFewLocks: true,
  hazard: "opens ten connections per process, which can use up the server's connections",
  async open(target): Promise<LockClient<PoolClient>> {
    const { default: pg } = await import("pg");
    // The pool would otherwise close its connections while other strategies are measured.
    const pool = new pg.Pool({
      connectionString: requireUrl(target),
      idleTimeoutMillis: 0,
      lock_timeout: target.waitMs,
    });
    return {
      async acquire(name) {
        const client = await pool.connect();
        await queryOrDestroy(client, "SELECT pg_advisory_lock(hashtextextended($1, 0))", name);
        return client;
      },
      async release(name, client) {
        await queryOrDestroy(client, "SELECT pg_advisory_unlock(hashtextextended($1, 0))", name);
        client.release();
      },
      close: () => pool.end(),
    };
  },
};

/** After an error, the session may hold the lock, so it must not return to the pool. */
async function queryOrDestroy(client: PoolClient, text: string, name: string): Promise<void> {
  try {
    await client.query(text, [name]);
  } catch (error) {
    client.release(true);
    throw error;
  }
}
