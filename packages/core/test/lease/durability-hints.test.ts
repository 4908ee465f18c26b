import { describe, expect, test } from "vitest";
import { type AcquireOptions, createLocks, type LockManager } from "../../src/index.ts";
import { faultyProvider, settled, unknownFault } from "../support/faulty-provider.ts";

const work = (): void => undefined;

describe("a release", () => {
  async function mayBeUndone(use: (locks: LockManager) => Promise<unknown>) {
    const provider = faultyProvider();
    await use(createLocks({ provider }));
    return provider.releases.map((request) => request.mayBeUndone === true);
  }

  test("of a waiting call may be undone by a crash", async () => {
    expect(await mayBeUndone((locks) => locks.using("a", work, { ttlMs: 30_000 }))).toEqual([true]);
  });

  test.each<[string, (locks: LockManager) => Promise<unknown>]>([
    ["tryUsing", (locks) => locks.tryUsing("a", work)],
    ["waitMs: 0", (locks) => locks.using("a", work, { waitMs: 0 })],
    ["a TTL above 30 seconds", (locks) => locks.using("a", work, { ttlMs: 30_001 })],
    ["an extension", (locks) => locks.using("a", (lease) => lease.extend(60_000))],
    [
      "a failed job of once",
      (locks) =>
        settled(locks.once("a", () => Promise.reject(new Error("failed")), { everyMs: 60_000 })),
    ],
    [
      "a ticket",
      async (locks) => (await locks.adopt((await locks.acquire("a")).detach())).release(),
    ],
  ])("after %s must be durable", async (_, use) => {
    expect(await mayBeUndone(use)).toEqual([false]);
  });

  test("of a grant whose caller has left must be durable", async () => {
    const provider = faultyProvider();
    const locks = createLocks({ provider });
    const caller = new AbortController();
    provider.faults.acquire = async (_, real) => {
      const grant = await Promise.resolve(real());
      caller.abort();
      return grant;
    };
    await settled(locks.once("a", work, { everyMs: 60_000, ttlMs: 1_000, signal: caller.signal }));
    await locks.close();
    expect(provider.releases).toMatchObject([{ inDoubt: false, mayBeUndone: false }]);
  });

  test("after a minimum hold must be durable", async () => {
    const provider = faultyProvider();
    await createLocks({ provider }).using("a", () => provider.clock.advance(200), {
      minHoldMs: 100,
    });
    expect(provider.releases).toMatchObject([{ mayBeUndone: false }]);
  });
});

describe("the confirmation of a hand-off", () => {
  async function scene(options: AcquireOptions = {}) {
    const provider = faultyProvider();
    const locks = createLocks({ provider });
    const first = await locks.acquire("a", options);
    const second = locks.acquire("a", options);
    const mayRead = async () => {
      await first.release();
      await second;
      return provider.renewals.at(-1)?.map((request) => request.isHandOff === true);
    };
    return { provider, first, mayRead };
  }

  test.each([
    [49, true],
    [50, false],
  ])("%i ms into a TTL of one second may be a read: %s", async (ageMs, expected) => {
    const { provider, mayRead } = await scene({ ttlMs: 1_000 });
    await provider.clock.advance(ageMs);
    expect(await mayRead()).toEqual([expected]);
  });

  test("extends a lock that is not renewed in the background", async () => {
    const { mayRead } = await scene({ ttlMs: 1_000, renew: false });
    expect(await mayRead()).toEqual([false]);
  });

  test("extends a lock whose last renewal failed", async () => {
    const { provider, first, mayRead } = await scene();
    provider.faults.renew = async () => [{ status: "unknown", cause: unknownFault() }];
    await settled(first.renew());
    delete provider.faults.renew;
    expect(await mayRead()).toEqual([false]);
  });
});
