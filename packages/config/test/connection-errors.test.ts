import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { inspect } from "node:util";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { createLocks, type LockManager, type LockProvider } from "@holdfast/core";
import { dynamodb } from "@holdfast/dynamodb";
import { etcd } from "@holdfast/etcd";
import { mongodb } from "@holdfast/mongodb";
import { mysql } from "@holdfast/mysql";
import { postgres, postgresTable } from "@holdfast/postgres";
import { redis } from "@holdfast/redis";
// Loading this driver takes seconds, and the provider has no address until then.
import "@kubernetes/client-node";
import { Etcd3 } from "etcd3";
import { Cluster, Redis } from "ioredis";
import { MongoClient } from "mongodb";
import { createPool } from "mysql2";
import { afterAll, describe, expect, test, vi } from "vitest";
import { connectLocks } from "../src/index.ts";

const HOST = "127.0.0.1";
const SECRET = "hunter2";
const LOGIN = `app:${SECRET}@`;
const TIMEOUTS = { commandTimeoutMs: 200, connectTimeoutMs: 400 };
const QUERY = "commandTimeoutMs=200&connectTimeoutMs=400";

const folder = mkdtempSync(path.join(tmpdir(), "holdfast-connection-errors-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** A broken server on a loopback port. */
interface Server {
  readonly port: number;
  readonly address: string;
  /** Registers a cleanup for the end of the test. */
  defer(cleanUp: () => unknown): void;
}

type Connect = (server: Server) => Promise<LockManager> | LockManager;

const on = (provider: LockProvider): LockManager => createLocks({ provider });

function kubeconfig({ port, address }: Server): string {
  const file = path.join(folder, `${port}.json`);
  const config = {
    clusters: [{ name: "test", cluster: { server: `https://${address}` } }],
    users: [{ name: "test", user: { token: SECRET } }],
    contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
    "current-context": "test",
  };
  writeFileSync(file, JSON.stringify(config));
  return file;
}

const BACKENDS: Record<string, Connect> = {
  redis: ({ address }) => connectLocks(`redis://${LOGIN}${address}?${QUERY}`),
  "redis with TLS": ({ address }) => connectLocks(`rediss://${LOGIN}${address}?${QUERY}`),
  sentinel: ({ address }) => connectLocks(`redis+sentinel://${LOGIN}${address}/main?${QUERY}`),
  cluster: ({ address }) => connectLocks(`redis+cluster://${LOGIN}${address}?${QUERY}`),
  postgres: ({ address }) => connectLocks(`postgres://${LOGIN}${address}/app?${QUERY}`),
  "postgres table": ({ address }) =>
    connectLocks(`postgres+table://${LOGIN}${address}/app?${QUERY}`),
  mysql: ({ address }) => connectLocks(`mysql://${LOGIN}${address}/app?${QUERY}`),
  mongodb: ({ address }) => connectLocks(`mongodb://${LOGIN}${address}/app?${QUERY}`),
  dynamodb: ({ address }) =>
    connectLocks(`dynamodb://${LOGIN}locks?region=eu-west-1&endpoint=http://${address}&${QUERY}`),
  etcd: ({ address }) => connectLocks(`etcd://${LOGIN}${address}?${QUERY}`),
  zookeeper: ({ address }) => connectLocks(`zookeeper://${LOGIN}${address}?${QUERY}`),
  kubernetes: (server) =>
    connectLocks(`kubernetes://app?kubeconfig=${kubeconfig(server)}&${QUERY}`),
  "an ioredis client": ({ port, defer }) => {
    const client = new Redis({ host: HOST, port, password: SECRET }).on("error", () => {});
    defer(() => client.disconnect());
    return on(redis({ client, ...TIMEOUTS }));
  },
  "an ioredis Cluster": ({ port, defer }) => {
    const client = new Cluster([{ host: HOST, port }], { redisOptions: { password: SECRET } });
    client.on("error", () => {});
    defer(() => client.disconnect());
    return on(redis({ client, ...TIMEOUTS }));
  },
  "postgres connection settings": ({ port }) =>
    on(postgres({ connection: { host: HOST, port, password: SECRET }, ...TIMEOUTS })),
  "a pg pool": async ({ port, defer }) => {
    const { Pool } = process.getBuiltinModule("node:module").createRequire(import.meta.url)("pg");
    const pool = new Pool({ host: HOST, port, password: SECRET });
    defer(() => pool.end());
    return on(postgresTable({ pool, ...TIMEOUTS }));
  },
  "a mysql2 pool": ({ port, defer }) => {
    const pool = createPool({ host: HOST, port, password: SECRET, database: "app" });
    defer(() => pool.end(() => {}));
    return on(mysql({ pool, ...TIMEOUTS }));
  },
  "a MongoClient": ({ address, defer }) => {
    const client = new MongoClient(`mongodb://${LOGIN}${address}/app?serverSelectionTimeoutMS=600`);
    defer(() => client.close());
    return on(mongodb({ client, ...TIMEOUTS }));
  },
  "a DynamoDBClient": ({ address, defer }) => {
    const client = new DynamoDBClient({
      region: "eu-west-1",
      endpoint: `http://${address}`,
      credentials: { accessKeyId: "app", secretAccessKey: SECRET },
    });
    defer(() => client.destroy());
    return on(dynamodb({ client, ...TIMEOUTS }));
  },
  "an Etcd3 client": ({ address, defer }) => {
    const client = new Etcd3({ hosts: `http://${address}` });
    defer(() => client.close());
    return on(etcd({ client, ...TIMEOUTS }));
  },
};

const FAILURES: Record<string, ((socket: Socket) => void) | undefined> = {
  "refuses connections": undefined,
  "never responds": (socket) => socket.resume(),
  "closes every connection": (socket) => socket.destroy(),
};

async function listen(
  onConnection: ((socket: Socket) => void) | undefined,
  defer: Server["defer"],
): Promise<Server> {
  const server = createServer((socket) => {
    socket.on("error", () => {});
    defer(() => socket.destroy());
    onConnection?.(socket);
  });
  await once(server.listen(0, HOST), "listening");
  const { port } = server.address() as AddressInfo;
  if (onConnection === undefined) await once(server.close(), "close");
  else defer(() => void server.close());
  return { port, address: `${HOST}:${port}`, defer };
}

/** Runs `check` with a function that registers cleanups, which then run in reverse order. */
async function withCleanUps(check: (defer: Server["defer"]) => Promise<void>): Promise<void> {
  const cleanUps: (() => unknown)[] = [];
  try {
    await check((cleanUp) => cleanUps.push(cleanUp));
  } finally {
    while (cleanUps.length > 0) await cleanUps.pop()?.();
  }
}

async function expectAddress(call: Promise<unknown>, { address }: Server): Promise<void> {
  const error = await call.catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ name: "LockError", message: expect.stringContaining(address) });
  expect(inspect(error, { depth: 8 })).not.toContain(SECRET);
}

describe.each(Object.entries(FAILURES))("if the server %s", (_failure, onConnection) => {
  test.concurrent.each(Object.entries(BACKENDS))(
    "errors with %s name its address",
    (_name, connect) =>
      withCleanUps(async (defer) => {
        const server = await listen(onConnection, defer);
        const locks = await connect(server);
        defer(() => locks.close({ timeoutMs: 100 }));
        // The first calls can time out while the driver, which resolves the address, is still loading.
        await vi.waitFor(() => expectAddress(locks.ping(), server), { timeout: 15_000 });
        await expectAddress(locks.tryAcquire("a"), server);
        // This wait ends before any request has timed out.
        await expectAddress(locks.acquire("b", { waitMs: 50 }), server);
      }),
  );

  test("errors with Redlock name the address of every server", () =>
    withCleanUps(async (defer) => {
      const servers = await Promise.all([1, 2, 3].map(() => listen(onConnection, defer)));
      const urls = servers.map(({ address }) => `redis://${LOGIN}${address}`);
      const locks = await connectLocks({ url: "redlock:", urls, ...TIMEOUTS });
      defer(() => locks.close({ timeoutMs: 100 }));
      for (const call of [() => locks.acquire("b", { waitMs: 50 }), () => locks.tryAcquire("a")]) {
        const failed = call();
        for (const server of servers) await expectAddress(failed, server);
      }
    }));
});

test("errors with redis name its address while a new client waits for the reconnect delay", () =>
  withCleanUps(async (defer) => {
    const server = await listen((socket) => socket.destroy(), defer);
    const locks = on(redis({ url: `redis://${server.address}`, connectTimeoutMs: 30 }));
    defer(() => locks.close({ timeoutMs: 100 }));
    // The delay doubles with each closed connection, and soon exceeds the timeout.
    for (let count = 0; count < 10; count += 1) await expectAddress(locks.ping(), server);
  }));

/** Replies to every Redis command as a server does to a wrong password. */
function rejectRedisLogin(socket: Socket): void {
  socket.on("data", (data) => {
    const commandCount = String(data).match(/^\*\d+\r$/gm)?.length ?? 0;
    socket.write("-WRONGPASS invalid username-password pair\r\n".repeat(commandCount));
  });
}

/** Replies to PostgreSQL's startup message with an ErrorResponse for a wrong password. */
function rejectPostgresLogin(socket: Socket): void {
  const fields = Buffer.from("SFATAL\0C28P01\0Mpassword authentication failed\0\0");
  const header = Buffer.of("E".charCodeAt(0), 0, 0, 0, fields.length + 4);
  socket.once("data", () => socket.end(Buffer.concat([header, fields])));
}

test.each([
  ["redis", rejectRedisLogin],
  ["sentinel", rejectRedisLogin],
  ["cluster", rejectRedisLogin],
  ["an ioredis client", rejectRedisLogin],
  ["postgres", rejectPostgresLogin],
  ["postgres table", rejectPostgresLogin],
])("a rejected login with %s names the server's address", (name, onConnection) =>
  withCleanUps(async (defer) => {
    const server = await listen(onConnection, defer);
    const locks = await (BACKENDS[name] as Connect)(server);
    defer(() => locks.close({ timeoutMs: 100 }));
    const failed = locks.acquire("a");
    await expect(failed).rejects.toMatchObject({ code: "BACKEND_REJECTED" });
    await expectAddress(failed, server);
  }),
);

test("an error about a missing lock folder names the folder and the lock", async () => {
  const missing = path.join(folder, "missing", "locks");
  await using locks = await connectLocks(`file:${missing}`);
  const expected = { lockName: "a", message: expect.stringContaining(missing) };
  await expect(locks.acquire("a")).rejects.toMatchObject(expected);
  await expect(locks.inspect("a")).rejects.toMatchObject(expected);
});
