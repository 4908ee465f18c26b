import { type RedisSentinels, type RedisServer, until } from "@holdfast/test-servers";
import { urlPerHost } from "../fixture.ts";
import type { OutageProfile, SharedClient } from "../outage-profile.ts";
import type { ReplicatedDeployment } from "../redis/failover-faults.ts";
import { prepareOn, redisOutages } from "../redis/outages.ts";

/** Longer than any outage, so that the sentinels start no failover, which chaos runs cover. */
const DOWN_AFTER_MS = 600_000;

export const sentinelOutages: OutageProfile<
  ReplicatedDeployment & { readonly group: RedisSentinels }
> = {
  ...redisOutages,
  async prepare(id, { group, url }) {
    await disableFailover(group);
    return await prepareOn(group.servers, id, url);
  },
  members: {
    leader: ({ group }) => group.master(),
    successor: ({ group }, leader) => agreedSuccessor(group, leader as RedisServer),
    isReplicationAsynchronous: true,
    follower: async ({ group }) => group.sentinels[0] as RedisServer,
  },
  shareClient,
  async announce({ group }, proxyOf) {
    const { host, port } = proxyOf(await group.master());
    await onSentinels(group, "REMOVE");
    await onSentinels(group, "MONITOR", host, port, group.sentinels.length);
    await disableFailover(group);
  },
};

/** The old master restarts empty, and loses the locks of every client that a sentinel still sends to it. */
async function agreedSuccessor(group: RedisSentinels, leader: RedisServer): Promise<void> {
  const { port } = await group.successorOf(leader);
  // A sentinel can take a second to connect to the new master, which is longer than the group's `down-after-milliseconds`.
  // It would then start further failovers, and the outage would outlast this function.
  await disableFailover(group);
  await until("every sentinel reports the new master", async () => {
    const addresses = await onSentinels(group, "GET-MASTER-ADDR-BY-NAME");
    return addresses.every((address) => String(address).endsWith(`,${port}`));
  });
}

async function shareClient(url: string): Promise<SharedClient> {
  const { redis } = await import("@holdfast/redis");
  const { Redis } = await import("ioredis");
  const sentinels = urlPerHost(url, "redis")
    .map((one) => new URL(one))
    .map(({ hostname, port }) => ({ host: hostname, port: Number(port) }));
  const name = url.slice(url.lastIndexOf("/") + 1);
  const client = new Redis({ sentinels, name }).on("error", () => {});
  return { provider: redis({ client }), [Symbol.asyncDispose]: async () => client.disconnect() };
}

function disableFailover(group: RedisSentinels): Promise<unknown> {
  return onSentinels(group, "SET", "down-after-milliseconds", DOWN_AFTER_MS);
}

function onSentinels(
  { sentinels, name }: RedisSentinels,
  subcommand: string,
  ...values: readonly (string | number)[]
): Promise<readonly unknown[]> {
  return Promise.all(sentinels.map((one) => one.command("SENTINEL", subcommand, name, ...values)));
}
