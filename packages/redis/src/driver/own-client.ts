import { certificateFault } from "@holdfast/core/provider";
import { adaptClient } from "./adapt-client.ts";
import { endIoredis } from "./client-end.ts";
import { nodeRedisEnd } from "./node-redis-end.ts";
import type { IoredisClient, NodeRedisClient } from "./redis-client.ts";
import type { RedisConnection } from "./redis-connection.ts";

/** A client that Holdfast opened and must close. */
export interface OwnClient {
  readonly connection: RedisConnection;
  close(): void;
}

/** A node-redis client with the methods for connecting and closing. */
export interface OwnedNodeRedis extends NodeRedisClient {
  connect(): Promise<unknown>;
  /** Closes the connection in node-redis 5 and later. */
  destroy?(): void;
  /** Closes the connection in node-redis 4. */
  disconnect(): Promise<void>;
}

/** Takes ownership of an ioredis client, which connects automatically. */
export function ownIoredis(client: IoredisClient): OwnClient {
  // With TLS 1.3, the server rejects a client certificate after the first commands were written. ioredis would fail them
  // with an error that has no cause.
  client.on("error", (error: unknown) => {
    if (certificateFault(error) !== undefined) Object(client).flushQueue?.(error);
  });
  return { connection: adaptClient(client), close: () => endIoredis(client) };
}

/** Takes ownership of a node-redis client and connects it. */
export function ownNodeRedis(client: OwnedNodeRedis): OwnClient {
  // An `error` event without a listener crashes the process. Callers receive errors through their own commands.
  client.on("error", () => {});
  const close = nodeRedisEnd(client);
  client.connect().catch(() => {});
  return { connection: adaptClient(client), close };
}
