import type { AddressInfo, Server } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { createLocks } from "@holdfast/core";
import {
  createCertificate,
  type RedisServer,
  Stopwatch,
  startRedis,
  startRedisCluster,
  until,
} from "@holdfast/test-servers";
import { Cluster as Ioredis6 } from "ioredis";
import { Cluster as Ioredis5 } from "ioredis5";
import { createCluster } from "redis";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type RedisDriver, redis } from "../src/index.ts";
import { faultOf, request } from "./requests.ts";

/** Tests that error messages show a user who is new to Redis what to check. */

const DRIVERS: readonly RedisDriver[] = ["ioredis", "redis"];
let plain: RedisServer;
let secured: RedisServer;

beforeAll(async () => {
  [plain, secured] = await Promise.all([startRedis(), startRedis({ tls: true })]);
});

afterAll(async () => {
  await Promise.all([plain.stop(), secured.stop()]);
});

async function listening(server: Server): Promise<number> {
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return (server.address() as AddressInfo).port;
}

describe.each(DRIVERS)("through %s", (driver) => {
  test("TLS to a plain-text server is reported as a possible cause", async () => {
    const place = `${plain.host}:${plain.port}`;
    await using provider = redis({ url: `rediss://${place}`, driver, connectTimeoutMs: 300 });
    // The first call hits the provider's timeout, and later calls hit the driver's.
    for (let count = 0; count < 3; count += 1) {
      const { message } = await faultOf(provider.ping());
      expect(message).toContain(`(${place}); if the server does not use TLS, use redis://`);
    }
  });

  test("plain text to a TLS server is reported as a possible cause, however the connection ends", async () => {
    const { certificatePem, keyPem } = await createCertificate();
    const other = createTlsServer({ cert: certificatePem, key: keyPem });
    for (const port of [secured.port, await listening(other)]) {
      const url = `redis://127.0.0.1:${port}`;
      await using provider = redis({ url, driver, connectTimeoutMs: 1_000 });
      const { message } = await faultOf(provider.ping());
      expect(message).toContain("may still be starting; if the server requires TLS, use rediss://");
    }
    other.close();
  });

  test("TLS is not suggested as the cause after a successful connection", async () => {
    await using server = await startRedis();
    await using provider = redis({ url: server.url, driver });
    await provider.ping();
    await server.kill();
    await until("it is refused", async () => {
      const { message } = await faultOf(provider.ping());
      expect(message).toContain(`(${server.host}:${server.port})`);
      expect(message).not.toContain("TLS");
      return message.includes("ECONNREFUSED");
    });
  });

  test("an untrusted CA fails an acquire immediately, and the error names the option", async () => {
    await using locks = createLocks({ provider: redis({ url: secured.url, driver }) });
    using stopwatch = new Stopwatch();
    const error = await faultOf(locks.acquire("a"));
    expect(error).toMatchObject({ code: "BACKEND_REJECTED", outcome: "not-applied" });
    expect(error.message).toContain("untrusted authority; set tls.ca");
    // An unreachable server would be retried for 10 s.
    expect(stopwatch.runningMs).toBeLessThan(5_000);
  });

  test("a cluster error names only the master that is down", async () => {
    await using cluster = await startRedisCluster({ isReplicated: false });
    const url = `redis+cluster://${cluster.addresses.join(",")}`;
    await using provider = redis({ url, driver });
    await provider.ping();
    await cluster.nodes[1]?.kill();
    const messages = new Set<string>();
    for (let count = 0; count < 30; count += 1) {
      await Promise.resolve(provider.tryAcquire(request(`a${count}`))).catch((error: Error) => {
        messages.add(error.message);
      });
    }
    const [first, second = "", third] = cluster.addresses;
    const refused = [...messages].filter((message) => message.includes("ECONNREFUSED"));
    expect(refused.length).toBeGreaterThan(0);
    for (const message of refused) {
      expect(message).toContain(`(${second})`);
      expect(message).not.toMatch(new RegExp(`${first}|${third}`));
    }
  });
});

test.each([
  ["ioredis 6", Ioredis6],
  ["ioredis 5", Ioredis5],
])(
  "a Cluster() of %s on a single server reports that the server is not a cluster",
  async (_name, Cluster) => {
    const client = new Cluster([{ host: plain.host, port: plain.port }]);
    client.on("error", () => {});
    await using provider = redis({ client });
    // Between connection attempts, the client has no nodes.
    for (let count = 0; count < 5; count += 1) {
      const error = await faultOf(provider.ping());
      expect(error).toMatchObject({ code: "BACKEND_REJECTED", cause: { code: "NOCLUSTER" } });
      expect(error.message).toContain("use redis:// or a single-server client");
      await until("it has given up once more", () => client.nodes("all").length === 0);
    }
    client.disconnect();
  },
);

test("a createCluster() on a single server reports that the server may not be a cluster", async () => {
  const rootNodes = [{ socket: { host: plain.host, port: plain.port } }];
  const client = createCluster({ rootNodes });
  client.on("error", () => {});
  await using provider = redis({ client });
  await expect(client.connect()).rejects.toThrow();
  const { message } = await faultOf(provider.ping());
  expect(message).toContain("found no cluster; for a single server use createClient()");
});
