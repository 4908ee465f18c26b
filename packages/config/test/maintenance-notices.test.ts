import { Socket } from "node:net";
import {
  type RedisServer,
  startFaultProxy,
  startRedis,
  startRedisCluster,
  startRedisSentinels,
  until,
} from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { connectLocks } from "../src/index.ts";

/** After a notice that it has asked for, a driver reconnects only to the announced node. */
const REQUEST = "MAINT_NOTIFICATIONS";
/** Only RESP3 has notices. A single server is used with it only by node-redis, and only with a password alone. */
const password = "secret";
const TOPOLOGIES = ["a single server", "Redlock", "Sentinel", "Cluster"] as const;

const started: AsyncDisposable[] = [];
let first: RedisServer;
let urls: Record<(typeof TOPOLOGIES)[number], string>;

function hostsOf(servers: readonly RedisServer[]): string {
  return servers.map(({ host, port }) => `${host}:${port}`).join(",");
}

async function kept<Started extends AsyncDisposable>(starting: Promise<Started>): Promise<Started> {
  const server = await starting;
  started.push(server);
  return server;
}

beforeAll(async () => {
  first = await kept(startRedis({ password }));
  const others = await Promise.all([1, 2].map(() => kept(startRedis({ password }))));
  const group = await kept(startRedisSentinels());
  const cluster = await kept(startRedisCluster({ isReplicated: false }));
  urls = {
    "a single server": `redis://:${password}@${hostsOf([first])}?`,
    Redlock: `redlock://:${password}@${hostsOf([first, ...others])}?restartGuardMs=0&`,
    Sentinel: `redis+sentinel://${hostsOf(group.sentinels)}/${group.name}?`,
    // With one seed, the other nodes are discovered.
    Cluster: `redis+cluster://${hostsOf(cluster.nodes.slice(0, 1))}?`,
  };
});

afterAll(async () => {
  await Promise.all(started.map((server) => server[Symbol.asyncDispose]()));
});

describe.each(["ioredis", "redis"])("with the driver %s", (driver) => {
  test.each(TOPOLOGIES)("no connection to %s asks for maintenance notices", async (topology) => {
    using write = vi.spyOn(Socket.prototype, "write");
    const sent = (): string =>
      write.mock.calls.map(([data]) => String(data).toUpperCase()).join("");
    const url = `${urls[topology]}driver=${driver}`;
    await using holder = await connectLocks(url);
    await using waiter = await connectLocks(url);
    await holder.doctor();
    // In a cluster, these names are on three different masters.
    for (const name of ["a", "b", "c"]) await holder.using(name, () => {});
    const lease = await holder.acquire("a");
    const waiting = waiter.using("a", () => {}, { waitMs: 20_000 });
    await until("the waiter has subscribed", () =>
      /SUBSCRIBE\r\n\$\d+\r\n\S*HOLDFAST/.test(sent()),
    );
    await lease.release();
    await waiting;
    const usesResp3 = driver === "redis" || topology === "Sentinel" || topology === "Cluster";
    expect(sent().includes("HELLO\r\n$1\r\n3\r\n")).toBe(usesResp3);
    expect(sent().includes(REQUEST)).toBe(false);
  });

  test("no connection of the worker thread asks for maintenance notices", async () => {
    await using proxy = await startFaultProxy({ target: first });
    // A handshake with the request would never complete.
    proxy.drop("to-server", REQUEST);
    const url = `redis://:${password}@${proxy.host}:${proxy.port}?driver=${driver}&blockedMsMax=30000`;
    await using locks = await connectLocks(url);
    expect(await locks.using("thread", () => "ran")).toBe("ran");
  });
});
