import { LockError } from "@holdfast/core";
import type { TableClient } from "./pg-session.ts";
import type { PostgresPool } from "./table-options.ts";

/** The number of connections that the pool could provide without waiting for a release. */
export function unusedCount(pool: PostgresPool): number {
  const { options, idleCount = 0, waitingCount = 0 } = Object(pool);
  return (options?.max ?? Number.POSITIVE_INFINITY) - pool.totalCount + idleCount - waitingCount;
}

export async function borrowClient(pool: PostgresPool, signal: AbortSignal): Promise<TableClient> {
  if (Object(pool).ending) {
    throw new LockError(
      "PROVIDER_CLOSED",
      "postgres-table: the pool has ended; close the locks before the pool",
    );
  }
  const countBefore = pool.totalCount;
  const borrowed = pool.connect() as Promise<TableClient>;
  // By default, a pool waits forever for a handshake, which would take one of its connections with every attempt.
  const created: TableClient | undefined =
    pool.totalCount > countBefore ? Object(pool)._clients?.at(-1) : undefined;
  signal.addEventListener("abort", () => created?.connection?.stream.destroy());
  const client = await borrowed;
  if (client.connection !== undefined) return client;
  client.release?.();
  throw new LockError(
    "CONFIG_INVALID",
    "postgres-table: pg-native pools are not supported; pass url instead",
  );
}
