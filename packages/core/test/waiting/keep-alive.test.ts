import { expect, test } from "vitest";
import { createLocks, manualClock } from "../../src/index.ts";
import { faultyProvider, settled, unknownFault } from "../support/faulty-provider.ts";

/** `isKeptAlive` returns true while a pending timer would keep a real process alive. */
function setUp() {
  const clock = manualClock();
  const setTimer = clock.setTimer.bind(clock);
  const referenced = new Set<object>();
  clock.setTimer = (delayMs, callback, options) => {
    const timer = setTimer(delayMs, () => {
      referenced.delete(timer);
      callback();
    });
    if (options?.ref !== false) referenced.add(timer);
    return {
      cancel() {
        referenced.delete(timer);
        timer.cancel();
      },
    };
  };
  const provider = faultyProvider(clock);
  const locks = createLocks({ provider });
  return { clock, provider, locks, isKeptAlive: () => referenced.size > 0 };
}

test("a local waiter keeps the process alive until it leaves, even while other locks are acquired", async () => {
  const { clock, locks, isKeptAlive } = setUp();
  await locks.acquire("a", { renew: false });
  expect(isKeptAlive()).toBe(false);
  const controller = new AbortController();
  const waiting = settled(locks.acquire("a", { signal: controller.signal }));
  await clock.advance(0);
  expect(isKeptAlive()).toBe(true);
  await locks.acquire("b");
  expect(isKeptAlive()).toBe(true);
  controller.abort();
  await waiting;
  expect(isKeptAlive()).toBe(false);
});

test("retries of the final renewal of a minimum hold stop keeping the process alive when release() resolves", async () => {
  const { clock, provider, locks, isKeptAlive } = setUp();
  const lease = await locks.acquire("a", { ttlMs: 60_000, minHoldMs: 120_000 });
  provider.faults.renew = () => Promise.reject(unknownFault());
  const released = lease.release();
  await clock.advance(30_000);
  expect(await released).toBe("unknown");
  const renewalCount = provider.renewals.length;
  await clock.advance(2_000);
  expect(provider.renewals.length).toBeGreaterThan(renewalCount);
  expect(isKeptAlive()).toBe(false);
});
