import { until, type ZookeeperServer } from "@holdfast/test-servers";
import { type Footprint, largestFootprint, type OutageProfile } from "../outage-profile.ts";
import type { ZookeeperDeployment } from "./faults.ts";

const NOT_APPLICABLE = {
  blocked: "no request blocks another, and a server without a quorum closes its connections",
  revoked: "the server stores no accounts for digest authentication",
  "read-only":
    "a read-only server refuses clients that did not request read-only mode, like a proxy without a server",
};

export const zookeeperOutages: OutageProfile<ZookeeperDeployment> = {
  limits: {
    // The callers of the test share one session. The server can still list the connection that was just replaced.
    footprint: { connections: 2, requests: 256 },
    replacementsPerMinute: 6,
  },
  footprint: ({ servers }) => largestFootprint(servers, footprintOn),
  prepare: async (id) => NOT_APPLICABLE[id],
  members: {
    leader: (deployment) => deployment.leader(),
    successor: ({ servers }, leader) =>
      until("the other members are serving under a new leader", async () => {
        const others = servers.filter((member) => member !== leader);
        const states = await Promise.all(others.map((one) => one.command("srvr").catch(String)));
        return ["leader", "follower"].every((mode) => states.join().includes(`Mode: ${mode}`));
      }),
    isFollowerRelay: true,
    async follower(deployment) {
      const leader = await deployment.leader();
      return deployment.servers.find((member) => member !== leader) as ZookeeperServer;
    },
  },
};

async function footprintOn(server: ZookeeperServer): Promise<Footprint> {
  const queued = [...(await server.command("cons")).matchAll(/\(queued=(\d+)/g)];
  return {
    // The list includes the connection that requests it.
    connections: Math.max(0, queued.length - 1),
    requests: queued.reduce((sum, [, count]) => sum + Number(count), 0),
  };
}
