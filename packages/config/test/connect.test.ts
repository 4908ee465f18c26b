import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { setImmediate } from "node:timers/promises";
import { promisify } from "node:util";
import { LockError } from "@holdfast/core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { connectLocks } from "../src/index.ts";
import { BACKEND_NAMES, type Backends, startBackends } from "./backends.ts";

let backends: Backends;

beforeAll(async () => {
  backends = await startBackends();
});

afterAll(() => backends?.stop());

test.each(BACKEND_NAMES)("%s provides mutual exclusion between two clients", async (name) => {
  const url = backends.urlOf(name);
  await using one = await connectLocks(url, { ttlMs: 5_000 });
  await using other = await connectLocks({ url, ttlMs: 5_000 });
  const token = await one.using("shared", async (lease) => {
    expect(await other.tryAcquire("shared")).toBeUndefined();
    return lease.fencingToken as bigint;
  });
  const later = await other.using("shared", (lease) => lease.fencingToken);
  expect(later).toBeGreaterThan(token);
});

test.each(["redis", "postgres", "etcd", "redlock"])(
  "%s opens no socket before the first call",
  async (scheme) => {
    let connectionCount = 0;
    const server = createServer((socket) => {
      connectionCount += 1;
      socket.on("error", () => {});
      socket.destroy();
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { port } = server.address() as AddressInfo;
    try {
      const url = `${scheme}://127.0.0.1:${port}?commandTimeoutMs=500`;
      await using locks = await connectLocks(url);
      await setImmediate();
      expect(connectionCount).toBe(0);
      await expect(locks.ping()).rejects.toSatisfy(LockError.is);
      await expect.poll(() => connectionCount).toBeGreaterThan(0);
    } finally {
      await promisify(server.close.bind(server))();
    }
  },
);

test("the object forms of quorum and redlock are equivalent to their URLs", async () => {
  const quorumUrl = new URL(backends.urlOf("quorum"));
  const member = quorumUrl.searchParams.getAll("member").map((url) => {
    const { origin, host } = new URL(url);
    return { url: origin === "null" ? `redis://${host}` : origin, prefix: "quorum:" };
  });
  const votes = { restartGuardMs: 0, memberTimeoutMs: 5_000 };
  await using byUrl = await connectLocks(backends.urlOf("quorum"));
  await using byObject = await connectLocks({ url: "quorum:", member, ...votes });
  await using lease = await byUrl.acquire("same");
  expect(await byObject.tryAcquire(lease.name)).toBeUndefined();

  const urls = /\/\/([^?]+)/
    .exec(backends.urlOf("redlock"))?.[1]
    ?.split(",")
    .map((host) => `redis://${host}`);
  await using hosts = await connectLocks(backends.urlOf("redlock"));
  await using listed = await connectLocks({ url: "redlock:", urls, ...votes });
  await using held = await hosts.acquire("same");
  expect(await listed.tryAcquire(held.name)).toBeUndefined();
});

test("a quorum without fencing accepts PostgreSQL, etcd and Redis members together", async () => {
  // Keep only the options that a member accepts, which excludes lock options.
  const alone = (url: string) => `${url.split("?")[0]}?commandTimeoutMs=10000`;
  const postgres = backends.urlOf("postgres");
  const etcd = backends.urlOf("etcd");
  const redis = backends.urlOf("redis");
  const member = [alone(postgres), alone(etcd), { url: alone(redis), prefix: "mixed:" }];
  await using locks = await connectLocks({
    url: "quorum:",
    member,
    fencing: false,
    restartGuardMs: 0,
    memberTimeoutMs: 5_000,
  });
  expect(await locks.using("mixed", (lease) => lease.fencingToken)).toBeUndefined();
});

test("an unreachable server is BACKEND_UNAVAILABLE, not a configuration error", async () => {
  await using locks = await connectLocks("redis://127.0.0.1:1?unavailableMs=200");
  const error = await locks.acquire("name").catch((reason: unknown) => reason);
  expect(LockError.is(error) && error.code).toBe("BACKEND_UNAVAILABLE");
});
