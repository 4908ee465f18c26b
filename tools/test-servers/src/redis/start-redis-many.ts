import type { RedisOptions } from "./options.ts";
import type { RedisServer } from "./server.ts";
import { startRedis } from "./start-redis.ts";

const SERVER_COUNT_MAX = 16;

/** Starts `serverCount` independent servers with the same options. If one fails to start, all are stopped. */
export async function startRedisMany(
  serverCount: number,
  options: RedisOptions = {},
): Promise<readonly RedisServer[]> {
  if (!Number.isInteger(serverCount) || serverCount < 1 || serverCount > SERVER_COUNT_MAX) {
    throw new RangeError(`serverCount is ${serverCount}, expected 1 to ${SERVER_COUNT_MAX}`);
  }
  const starts = Array.from({ length: serverCount }, () => startRedis(options));
  const results = await Promise.allSettled(starts);
  const servers = results.flatMap((result) =>
    result.status === "fulfilled" ? [result.value] : [],
  );
  const failure = results.find((result) => result.status === "rejected");
  if (failure === undefined) return servers;
  await Promise.all(servers.map((server) => server.stop()));
  throw failure.reason;
}
