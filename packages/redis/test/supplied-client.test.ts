import { createLocks } from "@holdfast/core";
import {
  type RedisServer,
  Stopwatch,
  startFaultProxy,
  startRedis,
  until,
} from "@holdfast/test-servers";
import { Redis } from "ioredis";
import { createClient, RESP_TYPES } from "redis";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { redis } from "../src/index.ts";
import { drivers } from "./drivers.ts";
import { faultOf, request } from "./requests.ts";

/** Exceeds the limit of ten listeners above which an EventEmitter warns. */
const PROVIDER_COUNT = 15;
const EVENTS = ["ready", "close", "reconnecting", "end", "error"];

let server: RedisServer;

beforeAll(async () => {
  server = await startRedis();
});

afterAll(async () => {
  await server.stop();
});

test("a refused connection is reported immediately, even without an error listener", async () => {
  const shout = vi.spyOn(console, "error").mockImplementation(() => undefined);
  await using gone = await startRedis();
  const { port } = gone;
  await gone.stop();
  // Each repeat of the call waits for the driver's next attempt, and its default delays are random.
  const client = new Redis({ port, host: "127.0.0.1", retryStrategy: () => 50 });
  const locks = createLocks({ provider: redis({ client }) });
  using stopwatch = new Stopwatch();
  await expect(locks.tryAcquire("a")).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  expect(stopwatch.runningMs).toBeLessThan(1_000);
  await locks.close();
  client.disconnect();
  shout.mockRestore();
});

test("a server failure after contention is reported as an outage, not a held lock", async () => {
  const crowded = await startRedis();
  const [one, two] = [1, 2].map(() => createLocks({ provider: redis({ url: crowded.url }) }));
  if (one === undefined || two === undefined) throw new Error("two were made");
  const lease = await one.acquire("a");
  const waiting = two.acquire("a");
  await until("somebody waits", async () => ((await one.inspect("a")).waiters ?? 0) > 0);
  await lease.release();
  await (await waiting).release();
  await crowded.stop();
  const ended = two.acquire("a", { waitMs: 2_500 });
  await expect(ended).rejects.toMatchObject({ code: "BACKEND_UNAVAILABLE" });
  await Promise.all([one.close({ timeoutMs: 100 }), two.close({ timeoutMs: 100 })]);
});

describe.each(drivers)("a user-supplied client of $name", (driver) => {
  test("has one set of listeners for all providers, and none after the last", async () => {
    await using opened = await driver.open(server);
    const { client } = opened;
    const count = () => EVENTS.map((event) => client.listenerCount(event));
    const before = count();
    const all = Array.from({ length: PROVIDER_COUNT }, () =>
      createLocks({ provider: redis({ client }) }),
    );
    await Promise.all(all.map((locks, index) => locks.using(`lock ${index % 3}`, () => undefined)));
    expect(Math.max(...count().map((now, index) => now - (before[index] ?? 0)))).toBe(1);
    for (const locks of all) await locks.close();
    expect(count()).toEqual(before);
  });

  test("works with fake timers that do not replace event loop scheduling", async () => {
    await using opened = await driver.open(server);
    const locks = createLocks({ provider: redis({ client: opened.client }) });
    await locks.ping();
    vi.useFakeTimers({
      toFake: ["setTimeout", "clearTimeout", "setInterval", "Date", "performance"],
    });
    try {
      const lease = await locks.acquire("faked");
      expect(await locks.tryAcquire("faked")).toBeUndefined();
      expect(await lease.release()).toBe("released");
      await locks.close();
    } finally {
      vi.useRealTimers();
    }
  });

  test("closes the Pub/Sub connection when it is closed, and close() does not wait", async () => {
    const opened = await driver.open(server);
    const locks = createLocks({ provider: redis({ client: opened.client }) });
    const others = createLocks({ provider: redis({ client: opened.client }) });
    const connections = async (): Promise<number> => {
      const list = String(await server.command("CLIENT", "LIST"));
      return list.trim().split("\n").length;
    };
    const name = `left by ${driver.name}`;
    const lease = await locks.acquire(name, { ttlMs: 60_000 });
    const before = await connections();
    const waiting = others.acquire(name, { ttlMs: 60_000 });
    await until("a second connection", async () => (await connections()) > before);
    await lease.release();
    await waiting;
    await opened[Symbol.asyncDispose]();
    await until("its end", async () => (await connections()) < before);
    using stopwatch = new Stopwatch();
    expect(await others.close()).toEqual({ inDoubt: [name] });
    await locks.close();
    expect(stopwatch.runningMs).toBeLessThan(2_000);
  });
});

test("commands that ioredis discards on disconnect are not waited for", async () => {
  await using proxy = await startFaultProxy({ target: server });
  const client = new Redis({
    host: proxy.host,
    port: proxy.port,
    enableOfflineQueue: false,
    autoResendUnfulfilledCommands: false,
    maxRetriesPerRequest: null,
  });
  client.on("error", () => {});
  await using provider = redis({ client, commandTimeoutMs: 60_000 });
  await provider.ping();
  proxy.drop("to-client");
  const lost = Promise.resolve(provider.tryAcquire(request("lost")));
  const error = faultOf(lost);
  await until("the reply was lost", () => proxy.traffic("to-client").lostBytes > 0);
  await proxy.heal();
  expect(await error).toMatchObject({
    code: "BACKEND_UNAVAILABLE",
    outcome: "unknown",
    // The command timeout has the same code and outcome.
    message: expect.stringContaining("closed before the reply arrived"),
  });
  client.disconnect();
});

test("node-redis works with a default type mapping and command timeout", async () => {
  const typeMapping = { [RESP_TYPES.BLOB_STRING]: Buffer, [RESP_TYPES.NUMBER]: String };
  const mapped = createClient({ url: server.url, commandOptions: { typeMapping, timeout: 1 } });
  const plain = createClient({ url: server.url });
  await Promise.all([mapped.connect(), plain.connect()]);
  for (const client of [mapped, plain.withTypeMapping(typeMapping)]) {
    await using provider = redis({ client });
    const lockRequest = { ...request("mapped"), description: "somebody" };
    const grant = await provider.tryAcquire(lockRequest);
    expect(grant.granted).toBe(true);
    expect(await provider.inspect?.("mapped")).toMatchObject({ description: "somebody" });
    expect(await provider.release({ ...lockRequest, inDoubt: false })).toBe("released");
  }
  mapped.destroy();
  plain.destroy();
});

test("ioredis with numbers returned as strings works standalone and in a quorum", async () => {
  const client = new Redis(server.url, { stringNumbers: true });
  const provider = redis({ client, prefix: "text:" });
  const membership = {
    fingerprint: "one",
    restartGuardMs: 0,
    proposalSlackMs: 1_000,
    fenceTtlMs: 600_000,
  };
  const member = await provider.asMember(membership);
  for (const one of [provider, member.provider]) {
    for (const proposal of [undefined, BigInt(Date.now()) * 1_000n]) {
      const lockRequest = request("text", proposal === undefined ? {} : { proposal });
      expect((await one.tryAcquire(lockRequest)).granted).toBe(true);
      expect(await one.release({ ...lockRequest, inDoubt: false })).toBe("released");
    }
  }
  await provider[Symbol.asyncDispose]();
  client.disconnect();
});
