import { type RedisServer, until } from "@holdfast/test-servers";
import { urlPerHost } from "../fixture.ts";
import type { OutageProfile, SharedClient } from "../outage-profile.ts";
import type { ReplicatedDeployment } from "../redis/failover-faults.ts";
import { prepareOn, redisOutages } from "../redis/outages.ts";

export const clusterOutages: OutageProfile<ReplicatedDeployment> = {
  ...redisOutages,
  prepare: (id, { servers, url }) => prepareOn(servers, id, url),
  members: {
    leader: ({ replication }) => replication.masterOf("any"),
    successor: ({ replication }, leader) => replication.successorOf(leader as RedisServer),
    isReplicationAsynchronous: true,
    stores: async ({ replication }, member, name) => (await replication.masterOf(name)) === member,
  },
  shareClient,
  async announce({ servers }, proxyOf) {
    for (const node of servers) {
      await node.command("CONFIG", "SET", "cluster-announce-port", proxyOf(node).port);
    }
    await until("every node reports the ports of the proxies", async () => {
      const views = await Promise.all(servers.map((node) => node.command("CLUSTER", "NODES")));
      return views.every((view) =>
        servers.every((node) => String(view).includes(`:${proxyOf(node).port}@`)),
      );
    });
  },
};

/** Alternates between the two drivers. */
async function shareClient(url: string, clientIndex: number): Promise<SharedClient> {
  const { redis } = await import("@holdfast/redis");
  const urls = urlPerHost(url, "redis");
  if (clientIndex % 2 === 0) {
    const { Cluster } = await import("ioredis");
    const client = new Cluster([...urls]).on("error", () => {});
    return { provider: redis({ client }), [Symbol.asyncDispose]: async () => client.disconnect() };
  }
  const { createCluster } = await import("redis");
  const client = createCluster({ rootNodes: urls.map((one) => ({ url: one })) });
  await client.on("error", () => {}).connect();
  return { provider: redis({ client }), [Symbol.asyncDispose]: async () => client.destroy() };
}
