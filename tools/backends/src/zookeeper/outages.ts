import type { ZookeeperServer } from "@holdfast/test-servers";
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
    recoveryMs: 15_000,
  },
  footprint: ({ servers }) => largestFootprint(servers, footprintOn),
  prepare: async (id) => NOT_APPLICABLE[id],
};

async function footprintOn(server: ZookeeperServer): Promise<Footprint> {
  const queued = [...(await server.command("cons")).matchAll(/\(queued=(\d+)/g)];
  return {
    // The list includes the connection that requests it.
    connections: Math.max(0, queued.length - 1),
    requests: queued.reduce((sum, [, count]) => sum + Number(count), 0),
  };
}
