import timers from "node:timers";
import { expect, onTestFinished, test, vi } from "vitest";
import { after, twoClients } from "../support/two-clients.ts";

test("using() holds and releases the lock if acquire() is replaced by one that wraps the lease", async () => {
  const { clock, locks, other } = twoClients();
  const acquire = locks.acquire.bind(locks);
  vi.spyOn(locks, "acquire").mockImplementation(async (name, options) => {
    const lease = await acquire(name, options);
    const wrapper = { assertValid: () => lease.assertValid(), release: () => lease.release() };
    return wrapper as typeof lease;
  });
  const result = locks.using("a", () => after(clock, 10).then(() => other.inspect("a")));
  await clock.advance(10);
  expect((await result).held).toBe(true);
  expect((await other.inspect("a")).held).toBe(false);
});

test("lock calls settle and real timers run if setImmediate was faked before the import", async () => {
  const neverRuns = { ref: () => undefined, unref: () => undefined };
  const fake = vi.spyOn(timers, "setImmediate").mockReturnValue(neverRuns as never);
  onTestFinished(() => fake.mockRestore());
  vi.resetModules();
  const { createLocks, memory } = await import("../../src/index.ts");
  await using locks = createLocks({ provider: memory() });
  const timer = vi.fn();
  setTimeout(timer, 50);
  while (timer.mock.calls.length === 0) await locks.using("a", () => undefined);
  expect(fake).toHaveBeenCalled();
});
