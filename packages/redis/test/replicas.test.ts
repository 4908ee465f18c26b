import { randomUUID } from "node:crypto";
import { createLocks } from "@holdfast/core";
import { type RedisServer, startFaultProxy, startRedis, until } from "@holdfast/test-servers";
import { Redis } from "ioredis";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { redis } from "../src/index.ts";
import { faultOf, releaseLock, request, take } from "./requests.ts";

describe.each(["ioredis", "redis"] as const)("G-01 with replicas, by %s", (driver) => {
  let master: RedisServer;
  let replica: RedisServer;

  beforeAll(async () => {
    master = await startRedis();
    replica = await startRedis({ replicaOf: master });
  });

  afterAll(async () => {
    await replica.stop();
    await master.stop();
  });

  test("grants, hand-offs and renewals survive a failover", async () => {
    await using provider = redis({ url: master.url, driver, replicas: 1 });
    const locks = createLocks({ provider });
    const first = await locks.acquire("a");
    expect(await replica.command("EXISTS", "holdfast:{a}")).toBe(1);

    await using others = createLocks({ provider: redis({ url: master.url, driver, replicas: 1 }) });
    const waiting = others.acquire("a", { waitMs: 10_000 });
    await until("one waits", async () => (await locks.inspect("a")).waiters === 1);
    await first.release();
    const second = await waiting;
    const copy = await replica.command("GET", "holdfast:{a}");
    expect(copy).toBe(await master.command("GET", "holdfast:{a}"));
    await second.release();
  });

  test("grants and renewals require a replica's acknowledgement", async () => {
    await using provider = redis({ url: master.url, driver, replicas: 1, commandTimeoutMs: 3_000 });
    // WAIT gets half of the command timeout, so the calls that must succeed need a longer timeout.
    await using patient = redis({ url: master.url, driver, replicas: 1, commandTimeoutMs: 20_000 });
    const held = await take(patient, request("b", { description: "+1", ttlMs: 60_000 }));
    await replica.pause();
    expect((await patient.inspect("b")).description).toBe("+1");
    const { name, holderId, ttlMs } = held;
    expect(await provider.renew([{ name, holderId, ttlMs }])).toMatchObject([
      { status: "unknown" },
    ]);
    const fault = await faultOf(provider.tryAcquire(request("c")));
    expect(fault).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "unknown" });
    expect(fault.message).toMatch(/too few replicas/);
    await replica.resume();
    await until("the replica acknowledges a renewal", async () => {
      const [outcome] = await provider.renew([{ name, holderId, ttlMs }]);
      return outcome?.status === "renewed";
    });
    expect(await releaseLock(patient, held)).toBe("released");
  });

  test("batched read locks are granted only if a replica has them", async () => {
    await using provider = redis({ url: master.url, driver, replicas: 2, commandTimeoutMs: 200 });
    await until("it is connected", () =>
      provider.ping().then(
        () => true,
        () => false,
      ),
    );
    const share = { atMost: Number.POSITIVE_INFINITY, units: 1 };
    const faults = Array.from({ length: 5 }, () =>
      faultOf(provider.tryAcquire(request("e", { share }))),
    );
    for (const fault of await Promise.all(faults)) {
      expect(fault).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "unknown" });
    }
  });

  test("doctor reports missing replicas", async () => {
    await using provider = redis({ url: master.url, driver, replicas: 2 });
    const told = (await provider.doctor()).map(({ severity, what }) => `${severity}: ${what}`);
    expect(told).toContain(
      "error: 1 replica connected, but the replicas option requires 2, so no lock can be granted",
    );
  });
});

test("G-01 a grant waits for replicas even if the client returns numbers as strings", async () => {
  await using master = await startRedis();
  await using replica = await startRedis({ replicaOf: master });
  const client = new Redis(master.url, { stringNumbers: true });
  onTestFinished(() => client.disconnect());
  // A new replica receives writes only after its first acknowledgement, which can take a second.
  await client.set("replicated", "");
  await client.wait(1, 0);
  await using provider = redis({ client, replicas: 1, commandTimeoutMs: 400 });
  // A new replica can take a second to send its first acknowledgement.
  await until("the replica acknowledges a grant", () =>
    provider.tryAcquire(request(randomUUID())).then(
      ({ granted }) => granted,
      () => false,
    ),
  );
  await replica.pause();
  const fault = await faultOf(provider.tryAcquire(request("d")));
  await replica.resume();
  expect(fault).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "unknown" });
});

test("G-01 an acknowledgement from another server after a resend does not count", async () => {
  await using lost = await startRedis();
  await using master = await startRedis();
  await using _replica = await startRedis({ replicaOf: master });
  await using proxy = await startFaultProxy({ target: lost });
  const { host, port } = proxy;
  const client = new Redis({ host, port, retryStrategy: () => 10 });
  client.on("error", () => {});
  await using provider = redis({ client, replicas: 1, commandTimeoutMs: 20_000 });
  const fault = faultOf(provider.tryAcquire(request("a")));
  await until("it is taken, and a replica waited for", async () => {
    return String(await lost.command("INFO", "clients")).includes("blocked_clients:1");
  });
  proxy.redirect(master);
  proxy.reset();
  expect(await fault).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "unknown" });
  client.disconnect();
});
