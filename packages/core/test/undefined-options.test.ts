import { expect, expectTypeOf, test } from "vitest";
import { createLocks, type LockManager, type LocksOptions, memory } from "../src/index.ts";

// The type check of this file runs with `exactOptionalPropertyTypes`.

test("createLocks uses the default for an undefined option", async () => {
  await using locks = createLocks({
    provider: memory(),
    ttlMs: undefined,
    renew: undefined,
    limits: undefined,
    requireFencing: undefined,
  });
  expectTypeOf(locks).toEqualTypeOf<LockManager<bigint>>();
  expect(await locks.using("a", (lease) => lease.ttlMs)).toBe(10_000);
});

test("a program can still spread the options over its own defaults", () => {
  type CreateOptions = Parameters<typeof createLocks>[0];
  type CloseArgument = Parameters<LockManager["close"]>[0];
  const ttlOf = (options: LocksOptions | CreateOptions) => ({ ttlMs: 1, ...options }).ttlMs;
  const timeoutOf = (options: CloseArgument) => ({ timeoutMs: 1, ...options }).timeoutMs;
  expectTypeOf(ttlOf).returns.toEqualTypeOf<number>();
  expectTypeOf(timeoutOf).returns.toEqualTypeOf<number>();
});
