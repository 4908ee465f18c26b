import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { createLocks } from "@holdfast/core";
import { type PostgresServer, startFaultProxy, startPostgres, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { advisoryLocks } from "./harness.ts";
import { faultOf, providerOf, releaseLock, request, sessionsOn, signal, take } from "./requests.ts";

let server: PostgresServer;

beforeAll(async () => {
  server = await startPostgres();
});

afterAll(() => server.stop());

test("G-14 unresponsive server processes are limited to twice connectionCountMax", async () => {
  await using provider = providerOf(server, { connectionCountMax: 2, commandTimeoutMs: 300 });
  await using locks = createLocks({ provider });
  const stopped = new Set<number>();
  const resumeAll = async (): Promise<void> => {
    for (const pid of stopped) await signal(server, pid, "CONT");
    stopped.clear();
  };
  onTestFinished(resumeAll);
  // Every session that grants a lock then hangs, like one that is stuck in a disk write.
  await until("the provider refuses to use another session", async () => {
    const result = await provider.tryAcquire(request(crypto.randomUUID())).catch(String);
    if (typeof result === "string") return result.includes("unresponsive sessions");
    for (const pid of await sessionsOn(server)) {
      if (!stopped.has(pid)) await signal(server, pid, "STOP");
      stopped.add(pid);
    }
    expect(stopped.size).toBeLessThanOrEqual(4);
    if (result.granted) await releaseLock(provider, result);
    return false;
  });
  expect(stopped.size).toBe(4);

  await resumeAll();
  expect(await locks.using("after", () => "locked")).toBe("locked");
});

test("G-12 a wait that has no connection rejects if its lock keeps passing to others, but not early, with waitMs or behind one long holder", async () => {
  const open = (options = {}) => createLocks({ provider: providerOf(server, options) });
  const untilWaiting = (count: number) =>
    until("the calls wait", async () => {
      return (await advisoryLocks(server)).filter((lock) => lock.endsWith("false")).length >= count;
    });
  await using other = open();
  await using rival = open();
  await using worker = open({ connectionCountMax: 2 });
  const [first, long] = [await other.acquire("occupying"), await other.acquire("long")];
  const occupying = worker.acquire("occupying");
  await untilWaiting(1);
  await first.release();
  const occupied = await occupying;

  const stop = new AbortController();
  const loops = Array.from({ length: 4 }, async () => {
    await using locks = open();
    while (!stop.signal.aborted) await locks.using("busy", () => sleep(150));
  });
  const rivalTurn = rival.using("long", () => undefined);
  await untilWaiting(4);
  const patient = worker.using("long", () => "served");
  const startMs = performance.now();
  const starved = faultOf(worker.acquire("busy"));
  const bounded = worker.using("busy", () => "served", { waitMs: 120_000 }).catch((error) => error);
  const error = await starved;
  const starvedMs = performance.now() - startMs;
  await occupied.release();
  stop.abort();
  expect(starvedMs).toBeGreaterThan(19_000);
  expect(await bounded).toBe("served");
  expect(error).toMatchObject({ code: "LIMIT_EXCEEDED", lockName: "busy" });
  expect(error.message).toContain("raise connectionCountMax");
  await Promise.all([long.release(), rivalTurn, ...loops]);
  expect(await patient).toBe("served");
}, 120_000);

test("G-14 replacing unresponsive sessions stays within connectionCountMax", async () => {
  await using proxy = await startFaultProxy({ target: server });
  await using provider = providerOf(proxy, { connectionCountMax: 2, commandTimeoutMs: 200 });
  proxy.hold("to-server", "holdfast_try");
  for (let sentCount = 0; sentCount < 5;) {
    const { outcome } = await faultOf(provider.tryAcquire(request(crypto.randomUUID())));
    if (outcome === "unknown") sentCount += 1;
  }
  await until("at most two connections are open", () => proxy.connections <= 2, 2_000);
});

test("G-14 after a failed connection, concurrent requests share one attempt per 100 ms", async () => {
  let attemptCount = 0;
  const empty = createServer((socket) => {
    attemptCount += 1;
    socket.destroy();
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void empty.close());
  await once(empty, "listening");
  const { port } = empty.address() as AddressInfo;
  await using provider = providerOf({ host: "127.0.0.1", port });
  const startedAtMs = performance.now();
  await faultOf(provider.ping());
  for (let round = 0; round < 5; round += 1) {
    const requests = [1_000, 2_000, 4_000].map((ttlMs) => request(`a${ttlMs}`, { ttlMs }));
    await Promise.all(requests.map((asked) => faultOf(provider.tryAcquire(asked))));
  }
  expect(attemptCount).toBe(6);
  expect(performance.now() - startedAtMs).toBeGreaterThan(450);
});

test("G-15 a reconnect continues after the request that started it has timed out", async () => {
  await using proxy = await startFaultProxy({ target: server });
  await using provider = providerOf(proxy, { commandTimeoutMs: 300 });
  const lost = new Promise((resolve) => provider.onLoss(resolve));
  await take(provider, request("before"));
  // A statement needs one round trip, and a connection at least three.
  proxy.delay("to-client", 120);
  proxy.reset();
  await lost;
  await using locks = createLocks({ provider });
  expect(await locks.using("after", () => "locked")).toBe("locked");
});

test("G-15 a slow session is used again once it responds, while its replacement is still connecting", async () => {
  await using proxy = await startFaultProxy({ target: server });
  await using provider = providerOf(proxy, { applicationName: "slow", connectTimeoutMs: 60_000 });
  await provider.ping();
  const [row] = await server.query(
    "SELECT pid FROM pg_stat_activity WHERE application_name = 'slow'",
  );
  const pid = Number(row?.["pid"]);
  const isGranted = async (): Promise<boolean> => {
    const asked = request(crypto.randomUUID());
    const answer = await provider.tryAcquire(asked).catch(() => undefined);
    if (answer?.granted) await releaseLock(provider, answer);
    return answer?.granted === true;
  };
  // Only a startup message contains this text.
  proxy.hold("to-server", "application_name");
  await signal(server, pid, "STOP");
  try {
    await until("a replacement is connecting", async () => {
      await isGranted();
      return proxy.connections === 2;
    });
  } finally {
    await signal(server, pid, "CONT");
  }
  await until("a lock is granted", isGranted);
  await proxy.heal();
  await until("the surplus session is closed", () => proxy.connections === 1, 20_000);
});

test("G-14 a session is not replaced because a blocked event loop left its response unread", async () => {
  await using provider = providerOf(server, { applicationName: "blocked" });
  await take(provider, request("before"));
  const sent = take(provider, request("sent"));
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_500);
  await Promise.all([sent, take(provider, request("after"))]);
  const sessions = await server.query(
    "SELECT pid FROM pg_stat_activity WHERE application_name = 'blocked'",
  );
  expect(sessions).toHaveLength(1);
});

test("G-09 closing the provider aborts a connection attempt", async () => {
  await using proxy = await startFaultProxy({ target: server });
  proxy.hold("to-server");
  const provider = providerOf(proxy, { connectTimeoutMs: 60_000 });
  const fault = faultOf(provider.tryAcquire(request("a")));
  await until("the provider is connecting", () => proxy.connections === 1);
  await provider[Symbol.asyncDispose]();
  expect(await fault).toMatchObject({ code: "PROVIDER_CLOSED" });
  await until("the connection is closed", () => proxy.connections === 0, 5_000);
}, 20_000);
