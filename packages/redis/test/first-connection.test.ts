import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { createLocks, manualClock } from "@holdfast/core";
import { type RedisServer, startFaultProxy, startRedis, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { type RedisDriver, redis } from "../src/index.ts";
import { deferringClock } from "./deferring-clock.ts";
import { startRelay } from "./relay.ts";
import { faultOf, request, take } from "./requests.ts";

/** Each driver version, and the package that replaces the one that a URL would load. */
const VERSIONS: readonly { name: string; driver: RedisDriver; replacement?: string }[] = [
  { name: "ioredis 6", driver: "ioredis" },
  { name: "ioredis 5", driver: "ioredis", replacement: "ioredis5" },
  { name: "iovalkey", driver: "iovalkey" },
  { name: "node-redis 6", driver: "redis" },
  { name: "node-redis 5", driver: "redis", replacement: "redis5" },
  { name: "node-redis 4", driver: "redis", replacement: "redis4" },
];
/** The other versions run only in `npm run test:all`. */
const versions = VERSIONS.filter(
  ({ name }) => process.env["HOLDFAST_LONG_TESTS"] === "1" || /ioredis|node-redis [56]/.test(name),
);

/** Long enough for a client to send everything that does not depend on the reply. */
const LATENCY_MS = 50;

let open: RedisServer;
let guarded: RedisServer;

beforeAll(async () => {
  const users = [{ name: "locks", password: "right", rules: "~* &* +@all" }];
  [open, guarded] = await Promise.all([startRedis({ users }), startRedis({ password: "right" })]);
  // An empty script cache would add a round trip.
  for (const { url } of [open, guarded]) {
    await using locks = createLocks({ provider: redis({ url }) });
    await locks.using("warm", () => {});
  }
});

afterAll(async () => {
  await Promise.all([open.stop(), guarded.stop()]);
});

/** Delays the server's replies, and counts how often the client sends again after receiving some. */
async function startCountingRelay({ host, port }: RedisServer) {
  const sockets: Socket[] = [];
  let roundTripCount = 0;
  const relay = createServer((client) => {
    const server = connect({ host, port });
    sockets.push(client, server);
    let hasReplied = true;
    const held: Buffer[] = [];
    const deliver = (): void => {
      hasReplied = true;
      client.write(Buffer.concat(held.splice(0)));
    };
    client.on("data", (data) => {
      if (hasReplied) roundTripCount += 1;
      hasReplied = false;
      server.write(data);
    });
    server.on("data", (data: Buffer) => {
      if (held.push(data) === 1) setTimeout(deliver, LATENCY_MS);
    });
    for (const socket of [client, server]) socket.on("error", () => {});
  });
  await once(relay.listen(0, "127.0.0.1"), "listening");
  return {
    address: `127.0.0.1:${(relay.address() as AddressInfo).port}`,
    roundTripCount: () => roundTripCount,
    async [Symbol.asyncDispose]() {
      for (const socket of sockets) socket.destroy();
      await once(relay.close(), "close");
    },
  };
}

/** Starts reloading the data slowly. Returns a function that completes it. */
async function beginLoading(server: RedisServer): Promise<() => Promise<void>> {
  await server.command("CONFIG", "SET", "key-load-delay", 10_000);
  await server.command("CONFIG", "SET", "loading-process-events-interval-bytes", 1_024);
  await server.command("CONFIG", "SET", "rdbcompression", "no");
  await server.command("EVAL", "for i=1,3000 do redis.call('SET',i,string.rep('x',1024)) end", 0);
  const admin = await server.connect();
  const loaded = admin.command("DEBUG", "RELOAD").finally(() => admin.close());
  await until("the server is loading", async () =>
    /^loading:1/m.test(String(await server.command("INFO", "persistence"))),
  );
  return async () => {
    await server.command("CONFIG", "SET", "key-load-delay", 0);
    await loaded;
  };
}

describe.each(versions)("the first connection of $name", ({ name, driver, replacement }) => {
  beforeAll(() => {
    if (replacement === undefined) return undefined;
    vi.doMock(driver, () => import(replacement));
    return () => vi.doUnmock(driver);
  });

  test.for([
    { login: "", count: 2 },
    { login: ":right@", count: 3 },
  ])("gets a lock in $count round trips with the login $login", async ({ login, count }) => {
    await using relay = await startCountingRelay(login === "" ? open : guarded);
    const url = `redis://${login}${relay.address}`;
    await using locks = createLocks({ provider: redis({ url, driver }) });
    expect(await locks.using(name, () => relay.roundTripCount())).toBe(count);
  });

  test.for([
    { login: "", code: "NOAUTH" },
    { login: ":wrong@", code: "WRONGPASS" },
  ])("rejects every call with $code", async ({ login, code }) => {
    const url = `redis://${login}${guarded.host}:${guarded.port}`;
    await using provider = redis({ url, driver });
    const faults = ["a", "b", "c"].map((each) => faultOf(provider.tryAcquire(request(each))));
    for (const fault of await Promise.all(faults)) {
      expect(fault).toMatchObject({ code: "BACKEND_REJECTED", outcome: "not-applied" });
      expect(fault.cause).toMatchObject({ code });
    }
  });

  test("does not take a lock as the default user after a wrong password", async () => {
    await using provider = redis({ url: `redis://locks:wrong@${open.host}:${open.port}`, driver });
    const fault = await faultOf(provider.tryAcquire(request("stranger")));
    expect(fault).toMatchObject({ code: "BACKEND_REJECTED", outcome: "not-applied" });
    expect(await open.command("EXISTS", "holdfast:{stranger}")).toBe(0);
  });

  test("logs in as a user without a password", async () => {
    await guarded.command("ACL", "SETUSER", "trusted", "on", "nopass", "~*", "&*", "+@all");
    const url = `redis://trusted@${guarded.host}:${guarded.port}`;
    await using locks = createLocks({ provider: redis({ url, driver }) });
    expect(await locks.using(name, () => "ran")).toBe("ran");
  });

  test("G-14 sends no lock command to a server that does not reply", async () => {
    await using proxy = await startFaultProxy({ target: open });
    proxy.drop("to-client");
    const url = `redis://${proxy.host}:${proxy.port}`;
    await using provider = redis({ url, driver, connectTimeoutMs: 300, commandTimeoutMs: 300 });
    const names = ["a", "b", "c"].map((each) => `${name}/mute/${each}`);
    const faults = names.map((each) => faultOf(provider.tryAcquire(request(each))));
    for (const fault of await Promise.all(faults)) {
      expect(fault).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "not-applied" });
    }
    expect(await open.command("KEYS", `holdfast:{${name}/mute/*}`)).toEqual([]);
  });

  test("is reopened with a handshake", async () => {
    await using proxy = await startFaultProxy({ target: open });
    const url = `redis://${proxy.host}:${proxy.port}`;
    const clock = deferringClock();
    await using provider = redis({ url, driver, clock, commandTimeoutMs: 100 });
    await clock.withoutTimeouts(() => provider.ping());
    proxy.hold("to-client");
    proxy.reset();
    await until(
      "the server has replied to the handshake",
      () => proxy.traffic("to-client").waitingBytes > 0,
    );
    const fault = await faultOf(provider.tryAcquire(request("unsent")));
    expect(fault).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "not-applied" });
  });

  test("works through a proxy without INFO, HELLO, CLIENT and SCRIPT, also after reconnects", async () => {
    await using server = await startRedis();
    await using relay = await startRelay(server, ["INFO", "HELLO", "CLIENT", "SCRIPT"]);
    await using locks = createLocks({ provider: redis({ url: relay.url, driver }) });
    const run = (): Promise<string> => locks.using("job", () => "ran", { waitMs: 10_000 });
    expect(await run()).toBe("ran");
    relay.closeOpenConnections();
    expect(await run()).toBe("ran");
    relay.silenceOpenConnections();
    expect(await run()).toBe("ran");
  });

  test("asks for no maintenance notices, after which a driver would stop using the URL", async () => {
    await using relay = await startRelay(guarded, ["MAINT_NOTIFICATIONS"]);
    const url = `redis://:right@${relay.host}:${relay.port}`;
    await using locks = createLocks({ provider: redis({ url, driver }), unavailableMs: 2_000 });
    expect(await locks.using(name, () => relay.connectionCount())).toBe(1);
  });

  test("waits for the first reply as long as for a connection", async () => {
    await using proxy = await startFaultProxy({ target: open });
    proxy.delay("to-client", 300);
    const url = `redis://${proxy.host}:${proxy.port}`;
    await using provider = redis({ url, driver, commandTimeoutMs: 100 });
    expect(await take(provider, request(`${name}/slow`))).toMatchObject({ granted: true });
  });

  test("gives a call that waits for the first reply the connect timeout", async () => {
    await using proxy = await startFaultProxy({ target: open });
    proxy.hold("to-client");
    const clock = manualClock();
    await using provider = redis({ url: `redis://${proxy.host}:${proxy.port}`, driver, clock });
    const first = take(provider, request(`${name}/first`));
    await until("the first reply is held", () => proxy.traffic("to-client").waitingBytes > 0);
    const both = Promise.allSettled([first, take(provider, request(`${name}/second`))]);
    // Longer than the default command timeout, and shorter than the default connect timeout.
    await clock.advance(5_000);
    proxy.deliver("to-client");
    expect(await both).toMatchObject([{ value: { granted: true } }, { value: { granted: true } }]);
  });

  test("G-15 callers get their locks from a server that is still loading", async () => {
    await using server = await startRedis({ args: ["--enable-debug-command", "yes"] });
    await server.command("SET", "holdfast:{held}", "another-client");
    await using locks = createLocks({ provider: redis({ url: server.url, driver }) });
    await using single = createLocks({ provider: redis({ url: server.url, driver }) });
    const finishLoading = await beginLoading(server);
    const waits = ["a", "b"].map((each) => locks.using(each, () => each, { waitMs: 20_000 }));
    const attempt = single.tryAcquire("held").catch((error: unknown) => error);
    await until("both clients were rejected", async () => {
      const clients = String(await server.command("CLIENT", "LIST"));
      const errors = String(await server.command("INFO", "errorstats"));
      const isChecking = (clients.match(/cmd=(ping|evalsha)/g)?.length ?? 0) >= 2;
      return isChecking && /LOADING:count=(?!1\b)/.test(errors);
    });
    await finishLoading();
    expect(await Promise.all(waits)).toEqual(["a", "b"]);
    expect(await attempt).toBeUndefined();
  });
});

test("ioredis logs in through a proxy without HELLO, and the error of node-redis names that cure", async () => {
  await using relay = await startRelay(guarded, ["INFO", "HELLO", "CLIENT"]);
  const url = `redis://:right@${relay.host}:${relay.port}`;
  await using locks = createLocks({ provider: redis({ url, driver: "ioredis" }) });
  expect(await locks.using("proxied", () => "ran")).toBe("ran");
  await using provider = redis({ url, driver: "redis" });
  const fault = await faultOf(provider.tryAcquire(request("proxied")));
  expect(fault.message).toContain("a password needs ioredis 6");
});

test.each(["ioredis", "redis"] as const)(
  "%s accepts a password that the server does not require yet",
  async (driver) => {
    const url = `redis://:early@${open.host}:${open.port}`;
    await using locks = createLocks({ provider: redis({ url, driver }) });
    expect(await locks.using("early", () => "ran")).toBe("ran");
  },
);
