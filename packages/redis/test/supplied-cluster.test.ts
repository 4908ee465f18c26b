import { createLocks, type LockManager } from "@holdfast/core";
import {
  ensureServers,
  type RedisCluster,
  skipNote,
  startRedisCluster,
  until,
} from "@holdfast/test-servers";
import { Cluster as Ioredis6 } from "ioredis";
import { Cluster as Ioredis5 } from "ioredis5";
import { Redis as Iovalkey, Cluster as IovalkeyCluster } from "iovalkey";
import { createCluster as createCluster6 } from "redis";
import { createCluster as createCluster4 } from "redis4";
import { createCluster as createCluster5 } from "redis5";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type RedisClientOptions, redis } from "../src/index.ts";
import { faultOf, request } from "./requests.ts";

const [source] = await ensureServers(["redis"]);
const isLocal = source?.available === true && source.source === "local";
const note = skipNote(isLocal, "a local server");

describe.runIf(isLocal)(`a user-supplied cluster client${note}`, () => {
  let cluster: RedisCluster;

  beforeAll(async () => {
    cluster = await startRedisCluster({ isReplicated: false, password: "secret" });
  });

  afterAll(async () => {
    await cluster.stop();
  });

  const seeds = () => cluster.nodes.map(({ host, port }) => ({ host, port }));
  const rootNodes = () => seeds().map((socket) => ({ socket }));
  const defaults = { password: "secret" };

  async function opened<Client extends { on(event: "error", hear: () => void): unknown }>(
    client: Client & { connect(): Promise<unknown> },
  ): Promise<Client> {
    client.on("error", () => {});
    await client.connect();
    return client;
  }

  /** Clients created as an application would create them, which also checks their types. */
  const clients: readonly (readonly [
    string,
    () => Promise<readonly [RedisClientOptions["client"], () => unknown]>,
  ])[] = [
    [
      "ioredis 6",
      async () => {
        const client = new Ioredis6(seeds(), { redisOptions: defaults });
        return [client, () => client.disconnect()];
      },
    ],
    [
      "ioredis 5",
      async () => {
        const client = new Ioredis5(seeds(), { redisOptions: defaults });
        return [client, () => client.disconnect()];
      },
    ],
    [
      "iovalkey",
      async () => {
        const client = new IovalkeyCluster(seeds(), { redisOptions: defaults });
        return [client, () => client.disconnect()];
      },
    ],
    [
      "node-redis 6",
      async () => {
        const client = await opened(createCluster6({ rootNodes: rootNodes(), defaults }));
        return [client, () => client.destroy()];
      },
    ],
    [
      "node-redis 5",
      async () => {
        const client = await opened(createCluster5({ rootNodes: rootNodes(), defaults }));
        return [client, () => client.destroy()];
      },
    ],
    [
      "node-redis 4",
      async () => {
        const client = await opened(createCluster4({ rootNodes: rootNodes(), defaults }));
        return [client, () => client.disconnect()];
      },
    ],
  ];

  async function connectionCount(): Promise<number> {
    const lists = await Promise.all(cluster.nodes.map((node) => node.command("CLIENT", "LIST")));
    return lists.flatMap((list) => String(list).trim().split("\n")).length;
  }

  test.each(clients)(
    "of %s supplies its credentials, and closing it closes the provider's connections",
    async (_name, make) => {
      const idle = await connectionCount();
      const [client, close] = await make();
      const providers = [redis({ client }), redis({ client })] as const;
      const [locks, others] = providers.map((provider) => createLocks({ provider })) as [
        LockManager,
        LockManager,
      ];
      const held = await locks.acquire("a");
      const next = others.acquire("a", { waitMs: 10_000 });
      await until("one waits", async () => (await locks.inspect("a")).waiters === 1);
      await held.release();
      await (await next).release();
      await close();
      // In the brief "close" state, the client is indistinguishable from one that will reconnect.
      await until("it is closed", () => !("status" in client) || client.status !== "close");
      for (const provider of providers) {
        const fault = await faultOf(provider.tryAcquire(request("a")));
        expect(fault).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "not-applied" });
      }
      await until("all connections are closed", async () => (await connectionCount()) === idle);
    },
  );

  test.each(clients)("of %s keeps no listeners of closed providers", async (_name, make) => {
    const [client, close] = await make();
    const emitter = client as { listenerCount(event: string): number };
    const count = () =>
      ["end", "disconnecting", "disconnect"].map((event) => emitter.listenerCount(event));
    const before = count();
    const providers = Array.from({ length: 15 }, () => redis({ client }));
    expect(Math.max(...count().map((now, index) => now - (before[index] ?? 0)))).toBe(1);
    for (const provider of providers) await provider[Symbol.asyncDispose]();
    expect(count()).toEqual(before);
    await close();
  });

  test("a single-server iovalkey client is accepted like ioredis", async () => {
    const [node] = cluster.nodes;
    const client = new Iovalkey({ ...node?.address, ...defaults, keyPrefix: "{one}" });
    await using provider = redis({ client });
    await expect(provider.ping()).resolves.toBeUndefined();
    client.disconnect();
  });
});
