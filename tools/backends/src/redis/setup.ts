import { type RedisServer, startRedis } from "@holdfast/test-servers";
import type { UrlOptions } from "../connect.ts";
import { type Deployment, deploymentOf, hostsOf, type StartOptions } from "../fixture.ts";
import { redisLeftovers } from "./leftovers.ts";

/** With the short TTLs of a chaos run, a quorum member keeps a fencing counter for ten minutes. */
const CHAOS_KEY_TTL_MS_MAX = 11 * 60_000;
/** With replication, the fencing counter of a name is kept for an hour. */
export const REPLICATED_KEY_TTL_MS_MAX: number = 61 * 60_000;

/** Starts independent Redis servers. If one fails to start, the others are stopped. */
export async function startIndependent(
  scheme: string,
  count: number,
  { purpose, newClock }: StartOptions = {},
): Promise<Deployment<RedisServer>> {
  const persistence = purpose === "chaos" ? "always" : "none";
  const servers: RedisServer[] = [];
  try {
    while (servers.length < count)
      servers.push(await startRedis({ persistence, clock: newClock?.() }));
  } catch (error) {
    await Promise.all(servers.map((server) => server.stop()));
    throw error;
  }
  const ttlMsMax = purpose === "chaos" ? CHAOS_KEY_TTL_MS_MAX : Number.POSITIVE_INFINITY;
  return {
    ...deploymentOf(`${scheme}://${hostsOf(servers)}`, servers),
    leftovers: () => redisLeftovers(servers, ttlMsMax),
  };
}

/** Alternates between the two drivers, because they reconnect differently. */
export async function alternateDrivers(clientIndex: number): Promise<UrlOptions> {
  const driver = clientIndex % 2 === 0 ? "ioredis" : "redis";
  // Load the driver now: an import that is still pending at shutdown would be reported as a leak.
  await import(driver);
  return { driver };
}
