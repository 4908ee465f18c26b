import { setImmediate as nextTurn } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { createLocks } from "../../src/index.ts";
import { DatedService } from "./dated-service.ts";

test.each([
  { commandTimeoutMs: 2_000, connectTimeoutMs: 10_000, pauseMs: 11_000, result: "free" },
  { commandTimeoutMs: 10_000, connectTimeoutMs: 2_000, pauseMs: 11_000, result: "free" },
  {
    commandTimeoutMs: 2_000,
    connectTimeoutMs: 10_000,
    pauseMs: 1_000,
    result: "BACKEND_UNAVAILABLE",
  },
])(
  "G-15 a 3 s call that may open a socket ends with $result after $pauseMs ms, with timeouts of $commandTimeoutMs and $connectTimeoutMs ms",
  async ({ pauseMs, result, ...timeouts }) => {
    const service = new DatedService();
    const locks = createLocks({ provider: service.open(timeouts) });
    await service.run(locks.inspect("a"));
    await service.clock.advance(pauseMs);
    service.delayMs = () => 1_500;
    const outcome = locks.inspect("a").then(
      ({ held }) => (held ? "held" : "free"),
      ({ code }) => code,
    );
    expect(await service.run(outcome)).toBe(result);
    await service.run(locks.close());
  },
);

describe.each([
  { store: "one statement at a time", concurrency: 0 },
  { store: "concurrent calls", concurrency: 16 },
])("on a store with $store", ({ concurrency }) => {
  const options = { concurrency, commandTimeoutMs: 30_000, skewMs: 0 };

  test("G-19 an overdue renewal uses a new connection before commandTimeoutMs has passed", async () => {
    const service = new DatedService();
    const locks = createLocks({ provider: service.open(options) });
    const lease = await service.run(locks.acquire("a"));
    service.hung.add("a");
    while (service.hungCount === 0) await service.run(service.sleep(100));
    service.hung.clear();
    await service.run(service.sleep(20_000));
    expect(lease.signal.aborted).toBe(false);
    expect(service.connectCount).toBe(2);
    await service.run(locks.close());
  });

  test("G-14 overdue renewals leave at most two statements on a server that blocks them", async () => {
    const service = new DatedService();
    const locks = createLocks({ provider: service.open(options) });
    const lease = await service.run(locks.acquire("a"));
    service.hung.add("a");
    await service.run(service.sleep(12_000));
    expect(lease.signal.aborted).toBe(true);
    expect(service.hungCount).toBe(2);
    await service.run(locks.close());
  });
});

test("G-19 a renewal behind a slow statement does not wait for a second connection that opens slowly", async () => {
  const service = new DatedService();
  const locks = createLocks({ provider: service.open({ concurrency: 0, skewMs: 0 }) });
  const lease = await service.run(locks.acquire("a"));
  await service.clock.advance(3_000);
  service.connectMs = 8_000;
  // This read ends after the renewal has become overdue.
  service.delayMs = () => 5_800;
  const slow = locks.inspect("b");
  await service.clock.advance(100);
  service.delayMs = () => 0;
  await service.run(Promise.all([slow, service.sleep(15_000)]));
  expect(lease.signal.aborted).toBe(false);
  await service.run(locks.close());
});

/** Runs for `durationMs` in synchronous batches, or idles if `batchMs` is 0. */
async function work({ clock }: DatedService, durationMs: number, batchMs: number): Promise<void> {
  for (const endMs = clock.monotonicMs() + durationMs; clock.monotonicMs() < endMs;) {
    clock.stall(batchMs);
    await clock.advance(batchMs === 0 ? 50 : 0);
    await nextTurn();
  }
}

test.each(
  [0, 16].flatMap((concurrency) => [
    { concurrency, ttlMs: 3_000, batchMs: 0, commandTimeoutMs: 2_000 },
    { concurrency, ttlMs: 3_000, batchMs: 250, commandTimeoutMs: 2_000 },
    { concurrency, ttlMs: 10_000, batchMs: 250, commandTimeoutMs: 2_000 },
    { concurrency, ttlMs: 60_000, batchMs: 250, commandTimeoutMs: 60_000 },
  ]),
)(
  "G-19 leases of $ttlMs ms survive a silent connection, with batches of $batchMs ms, a timeout of $commandTimeoutMs ms and concurrency $concurrency",
  async ({ ttlMs, batchMs, ...options }) => {
    const service = new DatedService();
    const locks = createLocks({ provider: service.open({ ...options, skewMs: 0 }) });
    // The renewals are more than the store runs at a time.
    const names = Array.from({ length: 20 }, (_, index) => `name-${index}`);
    const leases = await service.run(
      Promise.all(names.map((name) => locks.acquire(name, { ttlMs }))),
    );
    service.silentConnectionCount = service.connectCount;
    await work(service, 2 * ttlMs, batchMs);
    expect(leases.filter(({ signal }) => signal.aborted).length).toBe(0);
    expect(service.connectCount).toBe(2);
  },
);

test.each([0, 16])(
  "G-19 an overdue renewal fails no request of a slow server, with concurrency %i",
  async (concurrency) => {
    const service = new DatedService();
    const options = { concurrency, skewMs: 0, commandTimeoutMs: 2_000 };
    const locks = createLocks({ provider: service.open(options) });
    const lease = await service.run(locks.acquire("a", { ttlMs: 3_000 }));
    service.delayMs = () => 400;
    await work(service, 900, 0);
    const other = locks.owned("b", "owner").release();
    await work(service, 1_500, 0);
    service.delayMs = () => 0;
    await work(service, 3_000, 0);
    expect([lease.signal.aborted, await other]).toEqual([false, "absent"]);
    expect([service.connectCount, service.connectionCount]).toEqual([2, 1]);
  },
);

describe.each([
  { commandTimeoutMs: 2_000, concurrency: 0 },
  { commandTimeoutMs: 2_000, concurrency: 16 },
  { commandTimeoutMs: 30_000, concurrency: 0 },
])("with a commandTimeoutMs of $commandTimeoutMs and concurrency $concurrency", (settings) => {
  /** Holds a lease of 10 s, and silences the network just before its first renewal. */
  async function startOutage() {
    const service = new DatedService();
    const options = { ...settings, skewMs: 0, connectTimeoutMs: 10_000 };
    const locks = createLocks({ provider: service.open(options) });
    const lease = await service.run(locks.acquire("a"));
    await work(service, 3_000, 0);
    service.silentConnectionCount = service.connectCount;
    service.isHandshakeSilent = true;
    return { service, lease };
  }

  test.each([3_000, 4_800])(
    "G-19 a lease survives an outage of %i ms in which a handshake goes unanswered",
    async (outageMs) => {
      const { service, lease } = await startOutage();
      await work(service, outageMs, 0);
      service.isHandshakeSilent = false;
      await work(service, 10_000, 0);
      expect(service.silentHandshakeCount).toBeGreaterThan(0);
      expect(lease.signal.aborted).toBe(false);
    },
  );

  test("G-14 renewals repeat an unanswered handshake at most twice", async () => {
    const { service, lease } = await startOutage();
    for (let count = 0; count < 26; count += 1) {
      lease.renew().catch(() => undefined);
      await work(service, 250, 0);
    }
    expect(service.silentHandshakeCount).toBe(3);
  });
});
