import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { manualClock, systemRandom } from "@holdfast/core";
import { startRedis, until } from "@holdfast/test-servers";
import { expect, test } from "vitest";
import { openDriver, reconnectDelays } from "../src/driver/open-driver.ts";
import { parseUrl } from "../src/driver/parse-url.ts";
import { redis } from "../src/index.ts";

test("node-redis connections with different targets share one class, which is expensive to build", async () => {
  await using server = await startRedis();
  const settings = { driver: "redis", tls: undefined, connectTimeoutMs: 10_000 } as const;
  const classes = new Set<unknown>();
  for (const database of [0, 1]) {
    const target = parseUrl(`${server.url}/${database}`);
    const { connection, close } = await openDriver({ ...settings, target });
    expect(await new Promise((resolve) => connection.onceReady(resolve))).toBeUndefined();
    expect(String(await connection.send(["CLIENT", "INFO"]))).toContain(` db=${database} `);
    classes.add(Reflect.get(connection, "client").constructor);
    close();
  }
  expect(classes.size).toBe(1);
});

test("G-21 ioredis backs off from a proxy that accepts connections and closes them", async () => {
  await using proxy = await startClosingProxy();
  // This clock stands still, so that a slow machine cannot make a connection look stable.
  await using provider = redis({ url: proxy.url, driver: "ioredis", clock: manualClock() });
  await expect(provider.ping()).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  const { acceptedAtMs } = proxy;
  await until("the driver has reconnected seven times", () => acceptedAtMs.length >= 8);
  // The seven delays add up to at least 1.6 seconds.
  expect((acceptedAtMs[7] ?? 0) - (acceptedAtMs[0] ?? 0)).toBeGreaterThan(1_000);
});

test("G-21 node-redis stops reconnecting to such a proxy, because it would not wait", async () => {
  await using proxy = await startClosingProxy();
  const clock = manualClock();
  const { connection, close } = await openDriver({
    driver: "redis",
    tls: undefined,
    connectTimeoutMs: 10_000,
    target: parseUrl(proxy.url),
    ownHandshake: { clock },
    reconnectMs: reconnectDelays(clock, systemRandom),
  });
  await until("the client has ended", () => connection.isEnded).finally(close);
  expect(proxy.acceptedAtMs.length).toBeLessThanOrEqual(4);
});

test("G-21 commands do not replace an ended node-redis client before its delay has passed", async () => {
  await using proxy = await startClosingProxy();
  await using provider = redis({ url: proxy.url, driver: "redis" });
  const { acceptedAtMs } = proxy;
  while (acceptedAtMs.length < 8) {
    await expect(provider.ping()).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  }
  expect((acceptedAtMs[7] ?? 0) - (acceptedAtMs[0] ?? 0)).toBeGreaterThan(1_000);
});

async function startClosingProxy() {
  const acceptedAtMs: number[] = [];
  const proxy = createServer((socket) => {
    acceptedAtMs.push(performance.now());
    socket.on("error", () => {}).once("data", () => socket.destroy());
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  return {
    url: `redis://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    acceptedAtMs,
    [Symbol.asyncDispose]: async () => void (await once(proxy.close(), "close")),
  };
}
