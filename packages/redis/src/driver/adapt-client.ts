import { sharedConnections } from "./driver-connection.ts";
import { IoredisConnection } from "./ioredis-connection.ts";
import { NodeRedisConnection } from "./node-redis-connection.ts";
import type { IoredisClient, NodeRedisClient } from "./redis-client.ts";
import type { RedisConnection } from "./redis-connection.ts";

const CLIENT_WANTED =
  "client must be an ioredis 5 or 6 client, an iovalkey client, or a node-redis 4, 5 or 6 client";

/** Earlier releases do not expose whether the client is connected. */
export const NODE_REDIS_TOO_OLD = "node-redis must be version 4.1.1 or later";

/** Adapts a client of either driver. Throws a TypeError for anything else. */
export function adaptClient(client: unknown): RedisConnection {
  const known = sharedConnections.get(client as object);
  if (known !== undefined) {
    known.userCount += 1;
    return known.connection;
  }
  const connection = connectionOf(client);
  sharedConnections.set(client as object, { connection, userCount: 1 });
  return connection;
}

function connectionOf(client: unknown): RedisConnection {
  if (typeof client !== "object" || client === null) {
    throw new TypeError(`${CLIENT_WANTED}, not ${client === null ? "null" : typeof client}`);
  }
  const seen = client as Record<string, unknown>;
  if (typeof seen["call"] === "function" && typeof seen["status"] === "string") {
    return new IoredisConnection(client as IoredisClient);
  }
  if (typeof seen["sendCommand"] === "function" && typeof seen["isReady"] === "boolean") {
    const { options } = client as { readonly options?: { readonly legacyMode?: boolean } };
    if (options?.legacyMode) throw new TypeError(`${CLIENT_WANTED}, not in legacy mode`);
    // Reject a client leased from a Sentinel client: its sendCommand() has a different signature and can switch
    // servers.
    if (typeof seen["release"] === "function" && typeof seen["_execute"] === "function") {
      throw new TypeError(
        "client was leased from a Sentinel client; pass the result of createSentinel() instead",
      );
    }
    return new NodeRedisConnection(client as NodeRedisClient);
  }
  if (typeof seen["commandsExecutor"] === "function" && typeof seen["isOpen"] === "boolean") {
    throw new TypeError(`${NODE_REDIS_TOO_OLD}; run npm install redis@4`);
  }
  throw unknownClientError(client);
}

function unknownClientError(client: object): TypeError {
  if (client instanceof Promise) return new TypeError("client is a promise; await it");
  return new TypeError(
    `${CLIENT_WANTED}; with any other client, pass a redis:// or rediss:// URL instead. In tests, use memory() instead of a mock such as ioredis-mock`,
  );
}
