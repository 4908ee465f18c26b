import { until } from "@holdfast/test-servers";
import type { OutageProfile } from "../outage-profile.ts";
import type { ReplicatedDeployment } from "../redis/failover-faults.ts";
import { prepareOn, redisOutages } from "../redis/outages.ts";

export const clusterOutages: OutageProfile<ReplicatedDeployment> = {
  ...redisOutages,
  prepare: (id, { servers, url }) => prepareOn(servers, id, url),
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
