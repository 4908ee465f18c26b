import { launchServer } from "../harness/launch-server.ts";
import { until } from "../harness/until.ts";
import type { RedisOptions } from "./options.ts";
import { sentinelPlan } from "./sentinel-plan.ts";
import { RedisSentinels } from "./sentinels.ts";
import { RedisServer } from "./server.ts";
import { startRedis } from "./start-redis.ts";

const SENTINEL_COUNT = 3;
const REPLICA_COUNT = 2;
/** The number of sentinels that must agree that the master is down. */
const QUORUM = 2;

/** Starts a master, two replicas and three sentinels as local processes on random loopback ports. */
export async function startRedisSentinels(
  options: Omit<RedisOptions, "replicaOf" | "clock"> = {},
): Promise<RedisSentinels> {
  const { password, args = [] } = options;
  const all = {
    ...options,
    isLocalOnly: true,
    // The master needs this too, because it rejoins as a replica after a failover.
    args: [...(password === undefined ? [] : ["--masterauth", password]), ...args],
  };
  const started: RedisServer[] = [];
  const track = async (starting: Promise<RedisServer>): Promise<RedisServer> => {
    const server = await starting;
    started.push(server);
    return server;
  };
  try {
    const master = await track(startRedis(all));
    const replicas = await startAll(REPLICA_COUNT, () =>
      track(startRedis({ ...all, replicaOf: master })),
    );
    const sentinels = await startAll(SENTINEL_COUNT, () => track(startSentinel(master)));
    await until("the sentinels have discovered each other and the replicas", async () => {
      const views = await Promise.all(sentinels.map(viewOf));
      return views.every((view) =>
        view.includes(`slaves=${REPLICA_COUNT},sentinels=${SENTINEL_COUNT}`),
      );
    });
    return new RedisSentinels([master, ...replicas], sentinels);
  } catch (error) {
    await Promise.all(started.map((server) => server.stop()));
    throw error;
  }
}

async function startSentinel(master: RedisServer): Promise<RedisServer> {
  const launched = await launchServer(sentinelPlan(master, QUORUM));
  return new RedisServer({ launched, password: undefined, ca: undefined, socketPath: undefined });
}

async function viewOf(sentinel: RedisServer): Promise<string> {
  return String(await sentinel.command("INFO", "sentinel"));
}

/** Runs `start` concurrently `count` times. Waits for all calls to settle before throwing the first error. */
async function startAll<Value>(count: number, start: () => Promise<Value>): Promise<Value[]> {
  const results = await Promise.allSettled(Array.from({ length: count }, start));
  const failure = results.find((result) => result.status === "rejected");
  if (failure !== undefined) throw failure.reason;
  return results.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
}
