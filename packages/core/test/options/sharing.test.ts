import { describe, expect, test } from "vitest";
import { createLocks, type LockError, memory, type Ticket } from "../../src/index.ts";
import { faultyProvider, settled, unknownFault } from "../support/faulty-provider.ts";

describe("a call's sharing option", () => {
  test.each([
    [{ atMost: 0 }, RangeError, /atMost must be .* from 1 to 10000, not 0/],
    [{ atMost: 2.5 }, RangeError, /atMost must be a whole number/],
    [{ atMost: 10_001 }, RangeError, /atMost/],
    [{ atMost: "5" as never }, TypeError, /atMost/],
    [{ units: 2 }, RangeError, /units must be a whole number from 1 to 1 \(atMost\), not 2/],
    [{ atMost: 5, units: 6 }, RangeError, /units must be .* from 1 to 5/],
    [{ shared: true, units: 1_001 }, RangeError, /units must be .* from 1 to 1000, not 1001/],
    [{ shared: 1 as never }, TypeError, /shared must be true or false/],
    [{ shared: true, atMost: 5 }, TypeError, /not both/],
  ])("%j is rejected with the option's name and range", async (options, kind, message) => {
    await using locks = createLocks({ provider: memory() });
    const error: unknown = await locks.acquire("a", options).catch((reason: unknown) => reason);
    expect(error).toBeInstanceOf(kind);
    expect((error as Error).message).toMatch(message);
  });

  test("G-13 limits the holders and overrides a default of the other kind", async () => {
    await using locks = createLocks({ provider: memory(), atMost: 2 });
    await locks.acquire("a");
    await locks.acquire("a");
    expect(await locks.tryAcquire("a")).toBeUndefined();
    const reader = await locks.tryAcquire("a", { shared: true });
    expect(reader).toBeDefined();
    expect(await locks.tryAcquire("a", { shared: false })).toBeUndefined();
    expect(await locks.tryAcquire("a", { atMost: 4 })).toBeDefined();
    expect(await locks.tryAcquire("a", { atMost: 1 })).toBeUndefined();
  });
});

test("G-13 inspect counts the units, and breakLock ends all shared holders", async () => {
  await using locks = createLocks({ provider: memory() });
  const leases = [
    await locks.acquire("a", { atMost: 5, units: 2 }),
    await locks.acquire("a", { atMost: 5 }),
  ];
  const seen = await locks.inspect("a");
  expect(seen).toMatchObject({ held: true, units: 3 });
  await leases[1]?.release();
  const { incarnation = "" } = await locks.inspect("a");
  expect(incarnation).toBe(seen.incarnation);
  expect(await locks.breakLock("a", { incarnation })).toBe(true);
  expect(leases[0]?.signal.aborted).toBe(true);
  expect(await locks.inspect("a")).toMatchObject({ held: false });
});

test("a shared lease's ticket is adopted once, and an invalid ticket field is named", async () => {
  await using locks = createLocks({ provider: memory() });
  const ticket = (await locks.acquire("a", { atMost: 3, units: 2 })).detach();
  expect(ticket.share).toEqual({ atMost: 3, units: 2 });
  const lease = await locks.adopt(ticket);
  await expect(locks.adopt(ticket)).rejects.toThrow(/has already been adopted/);
  expect(await locks.tryAcquire("a", { atMost: 3, units: 2 })).toBeUndefined();
  await lease.release();
  const wrong: Ticket = { ...ticket, share: { atMost: 3, units: 4 } };
  await expect(locks.adopt(wrong)).rejects.toThrow(/ticket.share.units/);
});

test("a lock mode that the provider does not support is rejected, and the error suggests an alternative", async () => {
  const { sharing: _, ...capabilities } = memory().capabilities;
  const provider = Object.assign(memory(), { capabilities });
  await using locks = createLocks({ provider });
  const refused = (options: object) =>
    locks.acquire("a", options).catch((error: LockError) => [error.code, error.message]);
  expect(await refused({ shared: true })).toEqual([
    "UNSUPPORTED",
    "memory does not support read locks; use an exclusive lock",
  ]);
  expect(await refused({ atMost: 5 })).toEqual([
    "UNSUPPORTED",
    'memory does not support semaphores; use 5 exclusive locks such as "a/1", or another backend',
  ]);
  await (await locks.acquire("a", { atMost: 1 })).release();
});

test("the cleanup of a request with an unknown outcome releases the lock in the requested mode", async () => {
  const provider = faultyProvider();
  await using locks = createLocks({ provider });
  provider.faults.acquire = () => Promise.reject(unknownFault());
  await settled(locks.tryAcquire("a", { atMost: 5, units: 2 }));
  await provider.clock.advance(0);
  expect(provider.releases).toMatchObject(
    Array(3).fill({ inDoubt: true, share: { atMost: 5, units: 2 } }),
  );
});
