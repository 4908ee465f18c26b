import { createLocks, manualClock } from "@holdfast/core";
import { type RedisServer, startFaultProxy, startRedis, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, test } from "vitest";
import { redis } from "../src/index.ts";
import { ioredis6 } from "./drivers.ts";
import { startRelay } from "./relay.ts";
import { request, take } from "./requests.ts";

/** No command times out, so only a probe can replace a connection. */
const commandTimeoutMs = 60_000;

let server: RedisServer;

beforeAll(async () => {
  server = await startRedis();
});

afterAll(async () => {
  await server.stop();
});

test.for(["ioredis", "redis"] as const)(
  "G-18 a single attempt through %s replaces a silent connection before its command times out",
  async (driver) => {
    await using relay = await startRelay(server);
    await using locks = createLocks({
      provider: redis({ url: relay.url, driver, commandTimeoutMs }),
    });
    await locks.using("earlier", () => {});
    relay.silenceOpenConnections();
    const attempt = locks.tryUsing(driver, () => {});
    await until("a second connection is open", () => relay.connectionCount() > 1);
    expect(await attempt).toMatchObject({ ran: true });
  },
);

test("G-15 a duplicate renews in the selected database when a supplied ioredis client is silent", async () => {
  await using relay = await startRelay(server);
  await using own = await ioredis6.open(relay);
  await (own.client as { call(...command: string[]): Promise<unknown> }).call("select", "3");
  await using locks = createLocks({ provider: redis({ client: own.client, commandTimeoutMs }) });
  const lease = await locks.acquire("supplied", { ttlMs: 60_000 });
  relay.silenceOpenConnections();
  await expect(lease.renew()).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  await lease.renew();
  expect(await lease.release()).toBe("released");
  expect(own.client).toMatchObject({ status: "ready" });
});

test.each([
  ["mutex", {}],
  ["semaphore", { atMost: 3, units: 2 }],
])(
  "a renewal that a replaced ioredis client resends does not shorten the minimum hold of a %s",
  async (name, options) => {
    await using relay = await startRelay(server);
    await using own = await ioredis6.open(relay);
    await using locks = createLocks({ provider: redis({ client: own.client, commandTimeoutMs }) });
    const lease = await locks.acquire(name, { ...options, ttlMs: 60_000, minHoldMs: 3_600_000 });
    await lease.renew();
    relay.silenceOpenConnections();
    await expect(lease.renew()).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
    expect(await lease.release()).toBe("released");
    // The client resends its unanswered commands in order, so the renewal runs before this PING.
    const ping = (own.client as { call(...command: string[]): Promise<unknown> }).call("ping");
    relay.closeOpenConnections();
    await ping;
    expect(await server.command("PTTL", `holdfast:{${name}}`)).toBeGreaterThan(3_000_000);
  },
);

test("a server that pauses its writes keeps the connection and the command", async () => {
  await using paused = await startRedis();
  await using provider = redis({ url: paused.url, commandTimeoutMs });
  await provider.ping();
  await paused.command("CLIENT", "PAUSE", 60_000, "WRITE");
  const acquiring = take(provider, request("paused"));
  const isBlocked = (count: number) => async () =>
    String(await paused.command("INFO", "clients")).includes(`blocked_clients:${count}`);
  await until("the command and the probe are held back", isBlocked(2));
  await paused.command("CLIENT", "UNPAUSE");
  expect(await acquiring).toMatchObject({ granted: true });
});

test("a server that is always slow is probed once", async () => {
  await using relay = await startRelay(server);
  await using proxy = await startFaultProxy({ target: relay });
  const clock = manualClock();
  await using provider = redis({ url: `redis://${proxy.host}:${proxy.port}`, clock });
  await provider.ping();
  for (let count = 0; count < 5; count += 1) {
    proxy.hold("to-client");
    const reply = provider.ping();
    await clock.advance(800);
    await until("the probe has connected", () => relay.connectionCount() > 1);
    proxy.deliver("to-client");
    await reply;
    await clock.advance(200);
  }
  await provider.ping();
  expect(relay.connectionCount()).toBe(2);
});
