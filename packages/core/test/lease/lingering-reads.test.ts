import { expect, test } from "vitest";
import {
  createLocks,
  type Lease,
  type LockProvider,
  type LocksOptions,
  manualClock,
  memory,
} from "../../src/index.ts";
import { after } from "../support/two-clients.ts";

const READ = { shared: true };
const READERS = 16;
const ROUND_TRIP_MS = 2;

/** `locks` is one round trip away from the backend, and `other` has no latency. */
function scene(options: Partial<LocksOptions> = {}) {
  const clock = manualClock();
  const backend = memory({ clock });
  const network = { roundTripMs: ROUND_TRIP_MS, requestCount: 0 };
  const provider: LockProvider = new Proxy(backend, {
    get(target, key) {
      const value = Reflect.get(target, key);
      if (typeof value !== "function") return value;
      if (key === Symbol.asyncDispose) return async () => {};
      if (key !== "tryAcquire" && key !== "release") return value.bind(target);
      return async (request: unknown) => {
        network.requestCount += 1;
        await after(clock, network.roundTripMs);
        return value.call(target, request);
      };
    },
  });
  const locks = createLocks({ ...options, provider });

  /** Runs readers in loops, and returns the number of reads. */
  async function read(forMs: number): Promise<number> {
    const untilMs = clock.monotonicMs() + forMs;
    let count = 0;
    const loops = Array.from({ length: READERS }, async () => {
      for (; clock.monotonicMs() < untilMs; count += 1)
        await locks.using("a", () => after(clock, 1), READ);
    });
    await clock.advance(forMs + 20);
    await Promise.all(loops);
    return count;
  }

  async function acquireReaders(): Promise<Lease[]> {
    const leases = Array.from({ length: READERS }, () => locks.acquire("a", READ));
    await clock.advance(ROUND_TRIP_MS);
    return await Promise.all(leases);
  }

  /** Makes the name busy and acquires it. The returned function releases one lock and lets the others linger. */
  async function linger() {
    for (let burst = 0; burst < 2; burst += 1) {
      for (const lease of await acquireReaders()) void lease.release();
      await clock.advance(ROUND_TRIP_MS);
    }
    const leases = await acquireReaders();
    const release = (): Promise<string[]> => {
      network.requestCount = 0;
      const outcomes = Promise.all(leases.map((lease) => lease.release()));
      expect(network.requestCount).toBe(1);
      return outcomes;
    };
    return Object.assign(release, { leases });
  }
  return {
    clock,
    locks,
    other: createLocks({ provider: backend }),
    network,
    read,
    acquireReaders,
    linger,
  };
}

test("continuous readers wait less than one round trip per read, and leave nothing held", async () => {
  const { read, network, other } = scene();
  const count = await read(150);
  expect(count).toBeGreaterThan((READERS * 150) / (ROUND_TRIP_MS + 1));
  expect(network.requestCount).toBeLessThan(count);
  expect(await other.inspect("a")).toMatchObject({ held: false });
});

test("with localHandoffMax: 0, every read takes two round trips", async () => {
  const { read, network } = scene({ localHandoffMax: 0 });
  const count = await read(50);
  expect(count).toBe((READERS * 50) / (2 * ROUND_TRIP_MS + 1));
  expect(network.requestCount).toBe(2 * count);
});

test("G-07 a writer in another process acquires a lock with continuous readers within a few round trips", async () => {
  const { read, clock, other } = scene();
  const waits = [40, 81, 122, 163].map(async (startMs) => {
    await after(clock, startMs);
    const sinceMs = clock.monotonicMs();
    return await other.using("a", () => clock.monotonicMs() - sinceMs);
  });
  await read(200);
  expect(Math.max(...(await Promise.all(waits)))).toBeLessThanOrEqual(6 * ROUND_TRIP_MS);
});

test("releases are rarely delayed if each burst of readers waits for the previous burst", async () => {
  const { clock, network, acquireReaders } = scene();
  const delayed: number[] = [];
  for (let burst = 0; burst < 40; burst += 1) {
    const leases = await acquireReaders();
    network.requestCount = 0;
    for (const lease of leases) void lease.release();
    const isDelayed = network.requestCount < READERS;
    if (isDelayed) delayed.push(burst);
    await clock.advance(isDelayed ? 2 * ROUND_TRIP_MS : ROUND_TRIP_MS);
  }
  expect(delayed).toEqual([2, 6, 14, 30]);
});

test("G-09 a delayed release resolves only after the backend has released the lock", async () => {
  const { clock, other, linger } = scene();
  const release = await linger();
  const state = release().then(() => other.inspect("a"));
  await clock.advance(2 * ROUND_TRIP_MS);
  expect(await state).toMatchObject({ held: false });
});

test.each(["a local writer", "close()"])("%s sends delayed releases immediately", async (what) => {
  const { clock, locks, network, linger } = scene();
  const outcomes = (await linger())();
  const done = what === "close()" ? locks.close() : locks.acquire("a");
  await clock.advance(0);
  expect(network.requestCount).toBe(READERS);
  await clock.advance(2 * ROUND_TRIP_MS);
  await done;
  expect(new Set(await outcomes)).toEqual(new Set(["released"]));
});

test("a delayed release does not make a local tryAcquire fail", async () => {
  const { clock, locks, linger } = scene();
  void (await linger())();
  const writer = locks.tryAcquire("a");
  await clock.advance(2 * ROUND_TRIP_MS);
  expect(await writer).toBeDefined();
});

test("a release is delayed by at most 20 ms if the backend is slow", async () => {
  const { clock, network, linger } = scene();
  const release = await linger();
  network.roundTripMs = 500;
  void release();
  await clock.advance(20);
  expect(network.requestCount).toBe(READERS);
});

test("G-01 a lock that is lost while its release is delayed is not handed off", async () => {
  const { clock, locks, other, linger } = scene();
  const outcomes = (await linger())();
  await other.breakLock("a", { any: true });
  const reader = locks.acquire("a", READ);
  await clock.advance(2 * ROUND_TRIP_MS);
  expect(new Set(await outcomes)).toEqual(new Set(["absent"]));
  (await reader).assertValid();
});

test("G-17 a lock that is broken while it lingers is reported as lost", async () => {
  const { clock, other, linger } = scene();
  const release = await linger();
  const outcomes = release();
  await other.breakLock("a", { any: true });
  await clock.advance(20);
  expect(new Set(await outcomes)).toEqual(new Set(["absent"]));
  expect(release.leases.filter(({ signal }) => !signal.aborted)).toEqual([]);
});
