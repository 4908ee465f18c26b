import { describe, expect, test } from "vitest";
import { spyOnWarnings } from "../../../../test/support/spy-on-warnings.ts";
import {
  type AcquireOptions,
  createLocks,
  type LockManager,
  memory,
  systemClock,
} from "../../src/index.ts";
import { type AcquireRequest, faultError, sleep } from "../../src/provider.ts";
import { faultyProvider, settled } from "../support/faulty-provider.ts";

const SLOT_COUNT = 128;
const CALL_COUNT = 600;
/** The calls that arrive between two rounds of retries, at 300 a second. */
const ROUND_CALL_COUNT = 225;
const PATIENT = { unavailableMs: 3_600_000 };

type Limits = Pick<AcquireOptions, "waitMs" | "unavailableMs" | "signal">;
type Acquire = (locks: LockManager, name: string, limits: Limits) => Promise<unknown>;
type Condition = "up" | "down" | "silent" | "guarded";

const acquireLease: Acquire = (locks, name, limits) => locks.using(name, () => 1, limits);
const acquireOwned: Acquire = (locks, name, limits) =>
  locks.owned(name, "me").acquire({ ttlMs: 10_000, ...limits });

/** A server that responds after `responseMs`, and a service that calls it. A guard ends 18 seconds after the start. */
function service(acquire: Acquire, condition: Condition) {
  spyOnWarnings();
  const provider = faultyProvider();
  const { clock } = provider;
  const locks = createLocks({ provider });
  const server = { conditionOf: (_name: string) => condition, responseMs: 5, inFlightMax: 0 };
  let inFlightCount = 0;
  provider.faults.acquire = async ({ name }, real) => {
    const now = server.conditionOf(name);
    inFlightCount += 1;
    server.inFlightMax = Math.max(server.inFlightMax, inFlightCount);
    if (server.responseMs > 0) await sleep(clock, now === "silent" ? 2_000 : server.responseMs);
    inFlightCount -= 1;
    const retryAfterMs = 18_000 - clock.monotonicMs();
    if (now === "up" || (now === "guarded" && retryAfterMs <= 0)) return real();
    if (now === "guarded") return { granted: false, why: "abstaining", retryAfterMs };
    throw faultError("faulty", { kind: "passing", reason: "TEST", text: "failed" });
  };
  const results: Record<string, number> = {};
  const durationsMs: number[] = [];
  const callMany = async (limits: Limits = {}): Promise<void> => {
    for (let index = 0; index < CALL_COUNT; index += 1) {
      const startMs = clock.monotonicMs();
      void settled(acquire(locks, `name-${index}`, limits)).then(({ error }) => {
        const result = error?.code ?? "acquired";
        results[result] = (results[result] ?? 0) + 1;
        durationsMs.push(clock.monotonicMs() - startMs);
      });
      if (index % 3 === 2) await clock.advance(10);
    }
  };
  const advanceTo = (atMs: number) => clock.advance(atMs - clock.monotonicMs());
  return { provider, clock, locks, server, results, durationsMs, callMany, advanceTo };
}

describe.each([
  ["leases", acquireLease],
  ["owners", acquireOwned],
])("a backlog of %s", (_kind, acquire) => {
  test("G-14 sleeps during a restart guard, and resumes 128 calls at a time", async () => {
    const { provider, server, results, callMany, advanceTo } = service(acquire, "guarded");
    await callMany();
    await advanceTo(2_900);
    provider.acquires.length = 0;
    server.inFlightMax = 0;
    await advanceTo(17_900);
    expect(provider.acquires).toHaveLength(SLOT_COUNT * 20);
    await advanceTo(18_700);
    expect([results, server.inFlightMax]).toEqual([{ acquired: CALL_COUNT }, SLOT_COUNT]);
  });

  test.each(["down", "silent"] as const)(
    "G-14 resumes 128 calls at a time after the server was %s",
    async (condition) => {
      const { server, results, callMany, advanceTo } = service(acquire, condition);
      await callMany();
      await advanceTo(7_000);
      server.conditionOf = () => "up";
      server.inFlightMax = 0;
      await advanceTo(9_900);
      expect([results, server.inFlightMax]).toEqual([{ acquired: CALL_COUNT }, SLOT_COUNT]);
    },
  );

  test("G-14 keeps its limit if a slow server needs longer than unavailableMs to serve it", async () => {
    const { server, results, callMany, advanceTo } = service(acquire, "down");
    await callMany();
    await advanceTo(7_000);
    Object.assign(server, { conditionOf: () => "up", responseMs: 1_500, inFlightMax: 0 });
    await advanceTo(25_000);
    expect([results, server.inFlightMax]).toEqual([{ acquired: CALL_COUNT }, SLOT_COUNT]);
  });

  test.each([
    ["down", 12_000],
    ["silent", 17_000],
  ] as const)("G-20 ends after unavailableMs if the server stays %s", async (condition, msMax) => {
    const { results, durationsMs, callMany, advanceTo } = service(acquire, condition);
    await callMany();
    await advanceTo(30_000);
    expect(results).toEqual({ BACKEND_UNAVAILABLE: CALL_COUNT });
    expect(Math.min(...durationsMs)).toBeGreaterThanOrEqual(10_000);
    expect(Math.max(...durationsMs)).toBeLessThanOrEqual(msMax);
  });

  test("G-21 has 128 retries in a round if they fail at once", async () => {
    const { provider, server, callMany, advanceTo } = service(acquire, "down");
    server.responseMs = 0;
    await callMany(PATIENT);
    await advanceTo(3_100);
    provider.acquires.length = 0;
    await advanceTo(6_100);
    expect(provider.acquires).toHaveLength(SLOT_COUNT * 4);
  });

  test("outlasts a fault that follows its sleep in a guard", async () => {
    const { server, results, callMany, advanceTo } = service(acquire, "guarded");
    await callMany();
    await advanceTo(17_900);
    server.conditionOf = () => "down";
    await advanceTo(27_000);
    server.conditionOf = () => "up";
    await advanceTo(28_000);
    expect(results).toEqual({ acquired: CALL_COUNT });
  });

  test("G-19 serves the names of a shard that has recovered beside one that has not", async () => {
    const { server, results, callMany, advanceTo } = service(acquire, "down");
    await callMany(PATIENT);
    await advanceTo(7_000);
    server.conditionOf = (name) => (name.endsWith("0") ? "up" : "down");
    await advanceTo(9_000);
    expect(results).toEqual({ acquired: CALL_COUNT / 10 });
  });

  test.each([3_000, 3_250, 3_500])(
    "G-19 retries before a waitMs of %i ends, although a silent shard occupies every slot",
    async (waitMs) => {
      const { clock, locks, server, callMany } = service(acquire, "silent");
      await callMany(PATIENT);
      await clock.advance(3_000);
      const upAtMs = clock.monotonicMs() + 1_000;
      const conditionNow = () => (clock.monotonicMs() < upAtMs ? "down" : "up");
      server.conditionOf = (name) => (name === "a" ? conditionNow() : "silent");
      const call = settled(acquire(locks, "a", { waitMs }));
      await clock.advance(waitMs + 500);
      expect((await call).error).toBeUndefined();
    },
  );

  test("does not delay the first request of a new call", async () => {
    const { clock, locks, server, callMany } = service(acquire, "down");
    await callMany(PATIENT);
    server.conditionOf = (name) => (name === "new" ? "up" : "silent");
    await clock.advance(1_000);
    let isAcquired = false;
    void acquire(locks, "new", {}).then(() => (isAcquired = true));
    await clock.advance(800);
    expect(isAcquired).toBe(true);
  });

  test("sends no more than the first request of each call beside its 128 retries", async () => {
    const { server, callMany } = service(acquire, "down");
    await callMany(PATIENT);
    expect(server.inFlightMax).toBeLessThanOrEqual(SLOT_COUNT + ROUND_CALL_COUNT);
  });

  test("frees every slot and timer when its calls are aborted", async () => {
    const { clock, server, results, callMany } = service(acquire, "silent");
    const controller = new AbortController();
    await callMany({ ...PATIENT, signal: controller.signal });
    await clock.advance(4_000);
    controller.abort();
    await clock.advance(2_000);
    expect([results, clock.pendingTimers]).toEqual([{ ABORTED: CALL_COUNT }, 0]);
    server.conditionOf = () => "down";
    await callMany(PATIENT);
    await clock.advance(2_000);
    Object.assign(server, { conditionOf: () => "up", inFlightMax: 0 });
    await clock.advance(1_500);
    expect([results["acquired"], server.inFlightMax]).toEqual([CALL_COUNT, SLOT_COUNT]);
  });
});

describe("a name that sleeps in the backlog", () => {
  /** Silent requests for other names occupy every slot. */
  async function sleeping(condition: Condition) {
    const scene = service(acquireLease, "down");
    await scene.callMany(PATIENT);
    const first = settled(scene.locks.acquire("a", PATIENT));
    await scene.clock.advance(1_500);
    scene.server.conditionOf = (name) => (name === "a" ? condition : "silent");
    return { ...scene, first };
  }

  test("G-18 is requested in the next round for a single attempt", async () => {
    const { clock, locks, first } = await sleeping("up");
    const results: unknown[] = [];
    void first.then(({ value }) => results.push(value));
    void locks.tryAcquire("a").then((lease) => results.push(lease));
    await clock.advance(800);
    expect(new Set(results)).toEqual(new Set([undefined, expect.objectContaining({ name: "a" })]));
  });

  test("G-20 ends a later call after the unavailableMs of that call", async () => {
    const { clock, locks } = await sleeping("down");
    let code: string | undefined;
    locks.acquire("a", { unavailableMs: 1_000 }).catch((error) => (code = error.code));
    await clock.advance(2_500);
    expect(code).toBe("BACKEND_UNAVAILABLE");
  });

  test("does not delay close()", async () => {
    const { clock, locks, first, results } = await sleeping("down");
    const closed = locks.close();
    await clock.advance(2_000);
    await closed;
    expect((await first).error?.code).toBe("PROVIDER_CLOSED");
    expect([results, clock.pendingTimers]).toEqual([{ PROVIDER_CLOSED: CALL_COUNT }, 0]);
  });
});

test("a synchronous provider lets the event loop run while the backlog drains", async () => {
  const inner = memory();
  const counts = { isUp: false, sinceTurn: 0, sinceTurnMax: 0 };
  const tryAcquire = (request: AcquireRequest) => {
    if (!counts.isUp) return { granted: false, why: "abstaining" } as const;
    counts.sinceTurn += 1;
    counts.sinceTurnMax = Math.max(counts.sinceTurnMax, counts.sinceTurn);
    for (const untilMs = performance.now() + 0.2; performance.now() < untilMs;);
    return inner.tryAcquire(request);
  };
  const release = inner.release.bind(inner);
  await using locks = createLocks({
    provider: { ...faultyProvider(), clock: systemClock, tryAcquire, release },
  });
  const calls = Array.from({ length: 2 * CALL_COUNT }, (_, index) =>
    acquireLease(locks, `name-${index}`, PATIENT),
  );
  // The calls enter the backlog in the first round after their prompt retries.
  await sleep(systemClock, 1_500);
  counts.isUp = true;
  const ticker = setInterval(() => (counts.sinceTurn = 0), 1);
  await Promise.all(calls).finally(() => clearInterval(ticker));
  expect(counts.sinceTurnMax).toBeLessThan(CALL_COUNT);
});
