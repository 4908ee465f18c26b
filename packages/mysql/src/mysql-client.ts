import type { EventEmitter } from "node:events";
import { LockError } from "@holdfast/core";
import { driverError, driverExport } from "@holdfast/core/provider";
import { type ConnectionConfig, isTlsOptional } from "./mysql-url.ts";

type Callback<Result> = (error: unknown, result: Result) => void;

/** The members of a mysql2 connection that this package uses. Only a pooled connection has `release`. */
export interface MysqlClient extends EventEmitter {
  readonly stream: { destroy(): unknown; unref?(): unknown };
  readonly threadId: number;
  query(options: object, callback: Callback<unknown>): void;
  execute(options: object, values: readonly unknown[], callback: Callback<unknown>): void;
  escape(value: unknown): string;
  end(): void;
  destroy(): void;
  release?(): void;
}

/** A mysql2 pool with the callback API. */
export interface CallbackPool {
  getConnection(callback: Callback<MysqlClient>): void;
}

/** Rejects with `CONFIG_INVALID` if mysql2 cannot be loaded. */
export async function loadDriver(): Promise<(config: object) => MysqlClient> {
  try {
    return driverExport(await import("mysql2"), "createConnection");
  } catch (cause) {
    throw driverError("mysql", "mysql2", cause);
  }
}

export function promised<Result>(call: (callback: Callback<Result>) => void): Promise<Result> {
  return new Promise((resolve, reject) =>
    call((error, result) => (error ? reject(error) : resolve(result))),
  );
}

export async function openClient(
  config: ConnectionConfig,
  signal: AbortSignal,
  lockTimeoutMs: number,
): Promise<MysqlClient> {
  const createConnection = await loadDriver();
  signal.throwIfAborted();
  const client = createConnection(config);
  // mysql2 gives Node.js no name for an IP address, so Node.js would verify the certificate against this field's
  // default, "localhost".
  Object(client.stream)._host ??= config.host;
  const destroy = (): unknown => client.stream.destroy();
  signal.addEventListener("abort", destroy);
  client.on("error", destroy);
  try {
    await promised((done) => client.query({ sql: "SET autocommit = 1" }, done));
    await limitLockWaits(client, Math.max(1, Math.floor(lockTimeoutMs / 1_000)));
    return client;
  } catch (error) {
    destroy();
    if (!isTlsOptional(config) || Object(error).code !== "HANDSHAKE_NO_SSL_SUPPORT") throw error;
    return await openClient({ ...config, ssl: false }, signal, lockTimeoutMs);
  }
}

/** By default, a statement waits 50 seconds for a row and up to a year for a table, even after its client has gone. */
async function limitLockWaits(client: MysqlClient, seconds: number): Promise<void> {
  const sql = `SET lock_wait_timeout = ${seconds}, innodb_lock_wait_timeout = ${seconds}`;
  await promised((done) => client.query({ sql }, done)).catch(ignoreRejection);
}

/** For optional statements, which a proxy or a compatible server may reject. Rethrows a connection failure. */
export function ignoreRejection(error: unknown): undefined {
  if (!isRejection(error)) throw error;
  return undefined;
}

/** True if the server responded with an error, so the statement has ended. */
export function isRejection(error: unknown): boolean {
  const { sqlState, fatal } = Object(error);
  return sqlState !== undefined && !fatal;
}

/** The number of connections that the pool could provide without waiting for a release. */
export function unusedCount(pool: CallbackPool): number {
  const { config, _allConnections: all, _freeConnections: free } = Object(pool);
  return (
    (config.connectionLimit || Number.POSITIVE_INFINITY) - (all?.length ?? 0) + (free?.length ?? 0)
  );
}

export function borrowClient(pool: CallbackPool): Promise<MysqlClient> {
  if (Object(pool)._closed) {
    throw new LockError(
      "PROVIDER_CLOSED",
      "mysql: the pool has ended; close the locks before the pool",
    );
  }
  return promised((done) => pool.getConnection(done));
}
