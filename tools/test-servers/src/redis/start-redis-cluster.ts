import { startOnFreePort } from "../harness/free-port.ts";
import { until } from "../harness/until.ts";
import { RedisCluster } from "./cluster.ts";
import type { RedisOptions } from "./options.ts";
import type { RedisServer } from "./server.ts";
import { startRedis } from "./start-redis.ts";

const SLOT_COUNT = 16_384;
/** A master that does not respond for this long is replaced by its replica. */
const NODE_TIMEOUT_MS = 1_000;

export interface RedisClusterOptions extends Omit<RedisOptions, "replicaOf"> {
  /** Default: 3. */
  readonly masterCount?: number;
  /** Whether each master has a replica. Default: true. */
  readonly isReplicated?: boolean;
}

/** Starts a Redis Cluster of local processes on random loopback ports. */
export async function startRedisCluster({
  masterCount = 3,
  isReplicated = true,
  ...options
}: RedisClusterOptions = {}): Promise<RedisCluster> {
  const results = await Promise.allSettled(
    Array.from({ length: isReplicated ? 2 * masterCount : masterCount }, () =>
      startOnFreePort((busPort) => startNode(options, busPort)),
    ),
  );
  const nodes = results.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
  try {
    const failure = results.find((result) => result.status === "rejected");
    if (failure !== undefined) throw failure.reason;
    const cluster = new RedisCluster(await join(nodes, masterCount));
    await cluster.agreed();
    return cluster;
  } catch (error) {
    await Promise.all(nodes.map((node) => node.stop()));
    throw error;
  }
}

async function startNode(options: RedisOptions, busPort: number): Promise<RedisServer> {
  const { password, args = [] } = options;
  return await startRedis({
    ...options,
    isLocalOnly: true,
    args: [
      "--cluster-enabled",
      "yes",
      "--cluster-port",
      String(busPort),
      "--cluster-node-timeout",
      String(NODE_TIMEOUT_MS),
      // Allows a replica to be promoted however long it has been disconnected.
      "--cluster-replica-validity-factor",
      "0",
      ...(password === undefined ? [] : ["--masterauth", password]),
      ...args,
    ],
  });
}

/** Divides the slots among the masters, makes all nodes known to each other, and gives each master a replica. */
async function join(
  nodes: readonly RedisServer[],
  masterCount: number,
): Promise<ReadonlyMap<RedisServer, string>> {
  const masters = nodes.slice(0, masterCount);
  const ids = await Promise.all(nodes.map((node) => node.command("CLUSTER", "MYID")));
  const firstSlot = (index: number): number => Math.floor((index * SLOT_COUNT) / masterCount);
  await Promise.all(
    masters.map((node, index) =>
      node.command("CLUSTER", "ADDSLOTSRANGE", firstSlot(index), firstSlot(index + 1) - 1),
    ),
  );
  // Distinct epochs avoid the delay of resolving epoch collisions.
  await Promise.all(
    nodes.map((node, index) => node.command("CLUSTER", "SET-CONFIG-EPOCH", index + 1)),
  );
  const [first, ...others] = nodes;
  for (const node of others) {
    const [, busPort] = (await node.command("CONFIG", "GET", "cluster-port")) as readonly string[];
    const { host, port } = node.peerAddress;
    await first?.command("CLUSTER", "MEET", host, port, String(busPort));
  }
  await until("every node has discovered the others", async () => {
    const views = await Promise.all(nodes.map((node) => node.command("CLUSTER", "NODES")));
    return views.every((view) => ids.every((id) => String(view).includes(String(id))));
  });
  const replicas = nodes.slice(masterCount);
  await Promise.all(
    replicas.map((node, index) => node.command("CLUSTER", "REPLICATE", String(ids[index]))),
  );
  await until("every replica has its master's data", async () => {
    const infos = await Promise.all(replicas.map((node) => node.command("INFO", "replication")));
    return infos.every((info) => String(info).includes("master_link_status:up"));
  });
  return new Map(nodes.map((node, index) => [node, String(ids[index])]));
}
