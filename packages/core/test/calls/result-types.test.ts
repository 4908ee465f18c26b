import { expect, expectTypeOf, test } from "vitest";
import {
  createLocks,
  type LeaseSet,
  type ManagedLease,
  memory,
  type WaitEvent,
} from "../../src/index.ts";

type Lease = ManagedLease<bigint>;

test("the leases of a set are a tuple if its names are an array literal", async () => {
  await using locks = createLocks({ provider: memory() });
  const names = await locks.usingAll(["b", "a"], ({ leases: [from, to] }) => [from.name, to.name]);
  expect(names).toEqual(["b", "a"]);
  await using set = await locks.acquireAll(["a", "b"]);
  expectTypeOf(set.leases).toEqualTypeOf<readonly [Lease, Lease]>();
  expectTypeOf(set).toExtend<LeaseSet>();
});

test("the leases of a set are an array if its names are computed", async () => {
  await using locks = createLocks({ provider: memory() });
  await using set = await locks.acquireAll("a b".split(" "));
  expectTypeOf(set.leases).toEqualTypeOf<readonly Lease[]>();
  expect(await locks.usingAll<number>(["c", "d"], ({ leases }) => leases.length)).toBe(2);
});

test("the leases of a set are an array if its names have a subtype of Array", async () => {
  await using locks = createLocks({ provider: memory() });
  await using set = await locks.acquireAll("a b".match(/\w/g) as RegExpMatchArray);
  expect(set.leases.map(({ name }) => name)).toEqual(["a", "b"]);
  const branded = ["c"] as string[] & { readonly brand?: "ids" };
  await locks.usingAll(branded, ({ leases }) =>
    expectTypeOf(leases).toEqualTypeOf<readonly Lease[]>(),
  );
});

test("a wait event always has a result", () => {
  expectTypeOf<WaitEvent["result"]>().toEqualTypeOf<"granted" | "reentered" | "held" | "failed">();
});
