import { describe, expect, test } from "vitest";
import { type AcquireOptions, createLocks, type LockProvider } from "../../src/index.ts";
import { faultyProvider, settled } from "../support/faulty-provider.ts";
import { after } from "../support/two-clients.ts";

/** `open` creates a Holdfast process. Locks of `foreign` look like those of another library. */
function mixedFleet() {
  const backend = faultyProvider();
  const provider: LockProvider = {
    ...backend,
    capabilities: { ...backend.capabilities, foreignHolders: true },
    async inspect(name) {
      const { sinceMs = 0, ...state } = (await backend.inspect?.(name)) ?? { name, held: false };
      return state.description === "foreign" ? state : { ...state, sinceMs };
    },
  };
  const foreign = createLocks({ provider: backend, description: "foreign" });
  return { clock: backend.clock, foreign, open: () => createLocks({ provider }) };
}

test.for([10, 1_000, 60_000])(
  "a waiter follows a foreign release after %i ms within 200 ms",
  async (heldMs) => {
    const { clock, foreign, open } = mixedFleet();
    const locks = open();
    for (let turn = 0; turn < 4; turn += 1) await locks.using("a", () => undefined);
    const lease = await foreign.acquire("a");
    const grantedAtMs = locks.using("a", () => clock.monotonicMs());
    await clock.advance(heldMs);
    await lease.release();
    const releasedAtMs = clock.monotonicMs();
    await clock.advance(1_000);
    expect((await grantedAtMs) - releasedAtMs).toBeLessThan(200);
  },
);

test.for([
  [1, 5],
  [4, 5],
  [8, 5],
  [4, 50],
] as const)(
  "%i processes per side with turns of %i ms each get at least a tenth of the grants",
  async ([count, workMs]) => {
    const { clock, foreign, open } = mixedFleet();
    const turns = { own: 0, foreign: 0 };
    const work = (side: keyof typeof turns) => {
      turns[side] += 1;
      return after(clock, workMs);
    };
    async function wait(locks = open()) {
      for (;;) await locks.using("a", () => work("own"));
    }
    async function poll(intervalMs: number) {
      for (;;) {
        await after(clock, intervalMs);
        await using lease = await foreign.tryAcquire("a");
        if (lease) await work("foreign");
      }
    }
    for (let index = 0; index < count; index += 1)
      void Promise.all([wait(), poll(250 - 13 * index)]);
    await clock.advance(8_000);
    expect(Math.min(turns.own, turns.foreign) / (turns.own + turns.foreign)).toBeGreaterThan(0.1);
  },
);

test("yielding to other libraries does not make a short wait for a free lock time out", async () => {
  const { clock, open } = mixedFleet();
  const locks = open();
  for (let turn = 0; turn < 4; turn += 1) await locks.using("a", () => undefined);
  const result = locks.using("a", () => "done", { waitMs: 50 });
  await clock.advance(50);
  expect(await result).toBe("done");
});

test("yielding to other libraries does not time out a caller that has already used most of waitMs", async () => {
  const { clock, open } = mixedFleet();
  const locks = open();
  const turn = () => locks.using("a", () => after(clock, 200), { waitMs: 1_000 });
  const results = Promise.allSettled(Array.from({ length: 5 }, turn));
  await clock.advance(2_000);
  expect((await results).filter(({ status }) => status === "rejected")).toEqual([]);
});

describe("after four consecutive turns", () => {
  async function setUp() {
    const fleet = mixedFleet();
    const locks = fleet.open();
    for (let turn = 0; turn < 4; turn += 1) await locks.using("a", () => undefined);
    /** Acquires the lock once more, and returns how long that took. */
    const waitedMs = async (options: AcquireOptions = {}) => {
      const startedAtMs = fleet.clock.monotonicMs();
      const grantedAtMs = locks.using("a", () => fleet.clock.monotonicMs(), options);
      await fleet.clock.advance(1_000);
      return (await grantedAtMs) - startedAtMs;
    };
    return { ...fleet, locks, waitedMs };
  }

  test("a waiter with a signal and no timeout leaves the lock free for 300 ms", async () => {
    const { waitedMs } = await setUp();
    expect(await waitedMs({ signal: new AbortController().signal })).toBeGreaterThanOrEqual(300);
  });

  test("a single attempt does not yield", async () => {
    const { waitedMs } = await setUp();
    expect(await waitedMs({ waitMs: 0 })).toBe(0);
  });

  test("a waiter does not yield if the lock has already been free for 300 ms", async () => {
    const { clock, waitedMs } = await setUp();
    await clock.advance(300);
    expect(await waitedMs()).toBe(0);
  });

  test("a waiter stops yielding when another library has had a turn", async () => {
    const { clock, foreign, waitedMs } = await setUp();
    void foreign.using("a", () => after(clock, 20));
    expect(await waitedMs()).toBeLessThan(30);
  });

  test("an abort ends the yielding, so that the next single attempt is not delayed", async () => {
    const { clock, locks, waitedMs } = await setUp();
    const controller = new AbortController();
    const waiting = settled(locks.acquire("a", { signal: controller.signal }));
    await clock.advance(10);
    controller.abort();
    await waiting;
    expect(await waitedMs({ waitMs: 0 })).toBe(0);
  });
});
