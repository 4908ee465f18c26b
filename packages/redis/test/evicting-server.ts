import { type RedisOptions, type RedisServer, startRedis } from "@holdfast/test-servers";

export const RECORD = "holdfast:fence:held";

/** Redis evicts before it runs the second command. */
export const EVICT_ALL: readonly (readonly string[])[] = [
  ["CONFIG", "SET", "maxmemory", "1"],
  ["CONFIG", "SET", "maxmemory", "0"],
];

/** Starts a server with `volatile-lru` that frees all the memory it needs in one step. */
export function startEvicting(options: RedisOptions = {}): Promise<RedisServer> {
  const args = ["--maxmemory-eviction-tenacity", "100", ...(options.args ?? [])];
  return startRedis({ maxmemoryPolicy: "volatile-lru", ...options, args });
}

/** Evicts every key that has a TTL. Redis 8 can end an eviction while some of them remain. */
export async function evictAll(server: RedisServer): Promise<void> {
  do {
    for (const command of EVICT_ALL) await server.command(...command);
  } while (/expires=[1-9]/.test(String(await server.command("INFO", "keyspace"))));
}

/** Returns the keys of the recorded locks, from the score `fromUs` on. */
export async function recordedLocks(server: RedisServer, fromUs = 1): Promise<string[]> {
  if ((await server.command("TYPE", RECORD)) !== "zset") return [];
  const members = (await server.command("ZRANGEBYSCORE", RECORD, fromUs, "+inf")) as string[];
  return members.filter((member) => !member.includes("\0"));
}
