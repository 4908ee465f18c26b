import { expect, expectTypeOf, test } from "vitest";
import {
  createLocks,
  type LeaseSet,
  type ManagedLease,
  memory,
  type WaitEvent,
} from "../../src/index.ts";

type Lease = ManagedLease<bigint>;

test("the leases of a set have a known index for each name of an array literal", async () => {
  await using locks = createLocks({ provider: memory() });
  const names = await locks.usingAll(["b", "a"], ({ leases: [from, to] }) => [from.name, to.name]);
  expect(names).toEqual(["b", "a"]);
  await using set = await locks.acquireAll(["a", "b"]);
  expectTypeOf(set.leases[1]).toEqualTypeOf<Lease>();
  expectTypeOf(set.leases[2]).toEqualTypeOf<Lease | undefined>();
  expectTypeOf(set).toExtend<LeaseSet>();
});

test("the leases of a set are an array if its names are computed", async () => {
  await using locks = createLocks({ provider: memory() });
  await using set = await locks.acquireAll("a b".split(" "));
  expectTypeOf(set.leases).toExtend<readonly Lease[]>();
  expectTypeOf(set.leases[0]).toEqualTypeOf<Lease | undefined>();
  await using parsed = await locks.acquireAll(JSON.parse('["e"]'));
  expectTypeOf(parsed.leases).toExtend<readonly Lease[]>();
  expectTypeOf(parsed.leases[0]).toEqualTypeOf<Lease | undefined>();
  expect(await locks.usingAll<number>(["c", "d"], ({ leases }) => leases.length)).toBe(2);
});

test("the leases of a set are an array if its names have a subtype of Array", async () => {
  await using locks = createLocks({ provider: memory() });
  await using set = await locks.acquireAll("a b".match(/\w/g) as RegExpMatchArray);
  expect(set.leases.map(({ name }) => name)).toEqual(["a", "b"]);
  expectTypeOf([...set.leases]).toEqualTypeOf<Lease[]>();
  const branded = ["c"] as string[] & { readonly brand?: "ids" };
  await locks.usingAll(branded, ({ leases }) =>
    expectTypeOf(leases.map(({ name }) => name)).toEqualTypeOf<string[]>(),
  );
});

test("a wait event always has a result", () => {
  expectTypeOf<WaitEvent["result"]>().toEqualTypeOf<"granted" | "reentered" | "held" | "failed">();
});
