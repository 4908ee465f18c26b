import { describe, expect, test } from "vitest";
import { createLocks, type LocksOptions, systemRandom } from "../../src/index.ts";
import { faultyProvider, refusedConnection, settled } from "../support/faulty-provider.ts";

/** Creates locks whose waiters poll every 10 ms. */
async function setUp(options: Partial<LocksOptions> = {}) {
  const provider = faultyProvider();
  const { clock } = provider;
  const random = { holderId: () => systemRandom.holderId(), fraction: () => 0 };
  const backoff = { backoffMsMin: 10, backoffMsMax: 10 };
  const locks = createLocks({ provider, random, ...backoff, ttlMs: 3_000, ...options });
  await clock.advance(5_000);
  const fail = (): void => {
    provider.faults.acquire = () => Promise.reject(refusedConnection());
  };
  const refuse = (): void => {
    provider.faults.acquire = () => ({ granted: false, why: "held" });
  };
  /** The time, in milliseconds from now, at which this wait ends. */
  const endOf = (waiting: Promise<unknown>): Promise<number> => {
    const startMs = clock.monotonicMs();
    return settled(waiting).then(() => clock.monotonicMs() - startMs);
  };
  return { provider, clock, locks, fail, refuse, endOf };
}

describe("unavailableMs", () => {
  test.each([
    [{ unavailableMs: 1_000 }, 1_000],
    [{}, 3_000],
  ])("ends exactly on time, by default after the TTL: %j", async (options, patienceMs) => {
    const { clock, locks, fail, endOf } = await setUp(options);
    fail();
    const waiting = locks.acquire("a");
    const ended = endOf(waiting);
    await clock.advance(patienceMs + 100);
    expect(await ended).toBe(patienceMs);
    expect((await settled(waiting)).error?.code).toBe("BACKEND_UNAVAILABLE");
  });

  test("restarts after each response, regardless of failures in between", async () => {
    const { clock, locks, fail, refuse, endOf } = await setUp({ unavailableMs: 1_000 });
    fail();
    const ended = endOf(locks.acquire("a"));
    for (const atMs of [605, 1_205]) {
      await clock.advance(atMs - (clock.monotonicMs() - 5_000));
      refuse();
      await clock.advance(10);
      fail();
    }
    // The last run of consecutive faults starts at 1,220 ms.
    await clock.advance(2_000);
    expect(await ended).toBe(2_220);
  });

  test("applies to each waiter separately", async () => {
    const { clock, locks, fail, endOf } = await setUp({ unavailableMs: 1_000 });
    fail();
    const first = endOf(locks.acquire("a"));
    await clock.advance(405);
    const second = endOf(locks.acquire("a"));
    await clock.advance(2_000);
    expect([await first, await second]).toEqual([1_000, 1_005]);
  });
});

describe("a response that arrives after the last waiter has left", () => {
  test.each(["held", "no-quorum", "abstaining"] as const)(
    "is ignored, and the next waiter's request is sent normally: %s",
    async (why) => {
      const { provider, clock, locks } = await setUp();
      provider.faults.acquire = () =>
        new Promise((resolve) => {
          void clock.setTimer(20, () => resolve({ granted: false, why }));
        });
      const waiting = settled(locks.acquire("a", { waitMs: 10 }));
      await clock.advance(20);
      expect((await waiting).error?.code).toBe("BACKEND_UNAVAILABLE");
      delete provider.faults.acquire;
      expect((await settled(locks.acquire("a"))).error).toBeUndefined();
    },
  );

  test("does not delay a new waiter", async () => {
    const { provider, clock, locks } = await setUp();
    provider.faults.acquire = ({ signal }) =>
      new Promise((_, reject) => {
        signal?.addEventListener("abort", () => {
          void clock.setTimer(20, () => reject(refusedConnection()));
        });
      });
    const first = settled(locks.acquire("a", { waitMs: 10 }));
    await clock.advance(10);
    await first;
    const second = settled(locks.acquire("a"));
    delete provider.faults.acquire;
    await clock.advance(20);
    expect((await second).error).toBeUndefined();
    expect(provider.acquires).toHaveLength(2);
  });
});

test("a grant that matches no waiter is released, and the lock is requested again", async () => {
  const { provider, clock, locks } = await setUp();
  provider.faults.acquire = (_, real) =>
    new Promise((resolve) => void clock.setTimer(20, () => resolve(real())));
  const first = settled(locks.acquire("a", { waitMs: 10 }));
  const second = settled(locks.acquire("a", { ttlMs: 4_000 }));
  await clock.advance(10);
  await first;
  await clock.advance(10);
  expect(provider.acquires.map(({ ttlMs }) => ttlMs)).toEqual([3_000, 4_000]);
  await clock.advance(20);
  expect((await second).error).toBeUndefined();
});

test("a single attempt is not limited by the wait timeout", async () => {
  const { provider, clock, locks } = await setUp();
  provider.faults.acquire = (_, real) =>
    new Promise((resolve) => void clock.setTimer(20, () => resolve(real())));
  const once = settled(locks.acquire("a", { waitMs: 0 }));
  await clock.advance(20);
  expect((await once).error).toBeUndefined();
});

test("waitMs: 0 reports not-applied if the backend fails without applying the request", async () => {
  const { locks, fail } = await setUp();
  fail();
  const { error } = await settled(locks.acquire("a", { waitMs: 0 }));
  expect(error).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "not-applied" });
});
