import type { RedisServer } from "@holdfast/test-servers";
import type { Deployment } from "../fixture.ts";
import {
  ACCOUNT,
  type Footprint,
  largestFootprint,
  type OutageProfile,
  type ServerOutage,
  type ServerOutageId,
  type SharedClient,
  withAccount,
} from "../outage-profile.ts";
import { alternateDrivers } from "./setup.ts";

/** Replication links, the connections of sentinels, and the connection that reads the list. */
const NOT_A_CLIENT = / flags=\w*[SM]| name=sentinel-| cmd=client(?:\|list)? /;
const BLOCKED = / flags=\w*b/;
/** Longer than any outage. */
const PAUSE_MS = 600_000;

/** The profile of independent servers. Sentinel and Cluster override parts of it. */
export const redisOutages: OutageProfile<Deployment<RedisServer>> = {
  limits: {
    footprint: { connections: 3, requests: 3 },
    replacementsPerMinute: 12,
  },
  footprint: ({ servers }) => largestFootprint(servers, footprintOn),
  async prepare(id, { url, servers }) {
    if (id !== "read-only") return await prepareOn(servers, id, url);
    return {
      // A server that is configured to replicate itself stays a replica and keeps its data.
      begin: () =>
        Promise.all(
          servers.map((server) =>
            server.command("REPLICAOF", server.peerAddress.host, server.peerAddress.port),
          ),
        ),
      end: () => onAll(servers, "REPLICAOF", "NO", "ONE"),
    };
  },
  clientOptions: alternateDrivers,
};

/** Prepares an outage of the servers that store locks, without changing their roles. */
export async function prepareOn(
  servers: readonly RedisServer[],
  id: ServerOutageId,
  url: string,
): Promise<ServerOutage> {
  if (id === "blocked") {
    return {
      blocksEveryRequest: true,
      begin: () => onAll(servers, "CLIENT", "PAUSE", PAUSE_MS, "WRITE"),
      end: () => onAll(servers, "CLIENT", "UNPAUSE"),
    };
  }
  if (id === "read-only") {
    const requireReplicas = (count: number) =>
      onAll(servers, "CONFIG", "SET", "min-replicas-to-write", count);
    return { begin: () => requireReplicas(9), end: () => requireReplicas(0) };
  }
  const { user, password } = ACCOUNT;
  const create = () =>
    onAll(servers, "ACL", "SETUSER", user, "on", `>${password}`, "~*", "&*", "+@all");
  await create();
  return {
    url: withAccount(url),
    begin: () => onAll(servers, "ACL", "DELUSER", user),
    end: create,
  };
}

/** Alternates between the two drivers. */
export async function shareClient(url: string, clientIndex: number): Promise<SharedClient> {
  const { redis } = await import("@holdfast/redis");
  const ignore = (): void => {};
  if (clientIndex % 2 === 0) {
    const { Redis } = await import("ioredis");
    const client = new Redis(url).on("error", ignore);
    return {
      provider: redis({ client }),
      use: () => client.incr("visits"),
      [Symbol.asyncDispose]: async () => client.disconnect(),
    };
  }
  const { createClient } = await import("redis");
  const client = await createClient({ url }).on("error", ignore).connect();
  return {
    provider: redis({ client }),
    use: () => client.incr("visits"),
    [Symbol.asyncDispose]: async () => client.destroy(),
  };
}

function onAll(
  servers: readonly RedisServer[],
  ...command: readonly (string | number)[]
): Promise<unknown> {
  return Promise.all(servers.map((server) => server.command(...command)));
}

async function footprintOn(server: RedisServer): Promise<Footprint> {
  const lines = String(await server.command("CLIENT", "LIST"))
    .trim()
    .split("\n");
  const clients = lines.filter((line) => !NOT_A_CLIENT.test(line));
  return {
    connections: clients.length,
    requests: clients.filter((line) => BLOCKED.test(line)).length,
  };
}
