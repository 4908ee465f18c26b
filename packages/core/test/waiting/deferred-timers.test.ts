import { expect, test, vi } from "vitest";
import { createLocks, manualClock, memory } from "../../src/index.ts";
import { faultyProvider, settled } from "../support/faulty-provider.ts";

const NEVER = new Promise<never>(() => undefined);

test("calls for free names share one timer for their waitMs", async () => {
  const provider = faultyProvider();
  provider.faults.acquire = async (_, real) => real();
  const locks = createLocks({ provider, waitMs: 5_000 });
  await locks.using("first", () => undefined);
  // A manual clock sets a new timer where the system's is only referenced again.
  const { setTimer } = provider.clock;
  const spy = vi.spyOn(provider.clock, "setTimer");
  spy.mockImplementation((...args) => {
    const timer = setTimer.apply(provider.clock, args);
    return { cancel: () => timer.cancel(), keepAlive: () => true };
  });
  for (let index = 0; index < 100; index += 1) await locks.using(`${index}`, () => undefined);
  await locks.usingAll(["a", "b", "c"], () => undefined);
  expect(spy.mock.calls.length).toBeLessThanOrEqual(1);
});

test("G-20 unanswered calls end at their own waitMs, whichever began first", async () => {
  const provider = faultyProvider();
  const { clock } = provider;
  provider.faults.acquire = () => NEVER;
  const locks = createLocks({ provider });
  const waits = [5_000, 40, 1, 1_200, 333];
  const tookMs: Promise<number>[] = [];
  for (const waitMs of waits) {
    const startedAtMs = clock.monotonicMs();
    const call = settled(locks.acquire(`${waitMs}`, { waitMs }));
    tookMs.push(call.then(() => clock.monotonicMs() - startedAtMs));
    await clock.advance(7);
  }
  await clock.advance(10_000);
  expect(await Promise.all(tookMs)).toEqual(waits);
});

test("G-20 a block of the event loop that ends before waitMs does not extend it", async () => {
  const provider = faultyProvider();
  const { clock } = provider;
  provider.faults.acquire = () => NEVER;
  const timers: (() => void)[] = [];
  const held = vi.spyOn(clock, "setTimer").mockImplementation((_, callback) => {
    timers.push(callback);
    return { cancel: () => undefined };
  });
  const startedAtMs = clock.monotonicMs();
  const call = settled(createLocks({ provider }).acquire("a", { waitMs: 2_000 }));
  const tookMs = call.then(() => clock.monotonicMs() - startedAtMs);
  held.mockRestore();
  await clock.advance(1_900);
  for (const fire of timers) fire();
  await clock.advance(5_000);
  expect(await tookMs).toBe(2_000);
});

test.each([300, 900])(
  "G-20 a provider that blocks for %i ms does not extend waitMs",
  async (ms) => {
    const provider = faultyProvider();
    const { clock } = provider;
    await using _held = await createLocks({ provider }).acquire("a");
    provider.faults.acquire = (_, real) => {
      delete provider.faults.acquire;
      clock.stall(ms);
      return real();
    };
    const startedAtMs = clock.monotonicMs();
    const call = settled(createLocks({ provider }).acquire("a", { waitMs: 1_000 }));
    const tookMs = call.then(() => clock.monotonicMs() - startedAtMs);
    await clock.advance(2_000);
    expect(await tookMs).toBe(1_000);
  },
);

test("a refused call times out under fake timers that leave the clock alone", async () => {
  const provider = memory();
  const locks = createLocks({ provider, waitMs: 5_000 });
  await locks.using("warm", () => undefined);
  await using _held = await createLocks({ provider }).acquire("a", { ttlMs: 60_000 });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  try {
    const call = settled(locks.acquire("a"));
    await vi.advanceTimersByTimeAsync(5_000);
    expect((await call).error?.code).toBe("WAIT_TIMEOUT");
  } finally {
    vi.useRealTimers();
  }
});

test("repeated calls time out exactly under fake timers that each test installs anew", async () => {
  const provider = memory();
  const locks = createLocks({ provider, waitMs: 1_000 });
  await using _held = await createLocks({ provider }).acquire("a", { ttlMs: 60_000 });
  for (let round = 0; round < 2; round += 1) {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] });
    try {
      const startedAtMs = Date.now();
      const timeouts: number[] = [];
      const retry = async (): Promise<void> => {
        while (timeouts.length < 3) {
          await locks.acquire("a").catch(() => timeouts.push(Date.now() - startedAtMs));
        }
      };
      void retry();
      await vi.advanceTimersByTimeAsync(3_000);
      expect(timeouts).toEqual([1_000, 2_000, 3_000]);
      await locks.using("free", () => undefined);
    } finally {
      vi.useRealTimers();
    }
  }
});

test("close() leaves no timer", async () => {
  const clock = manualClock();
  const locks = createLocks({ provider: memory({ clock }), waitMs: 5_000 });
  await locks.using("a", () => undefined);
  await locks.close();
  expect(clock.pendingTimers).toBe(0);
});
