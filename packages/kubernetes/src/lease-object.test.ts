import { expect, test } from "vitest";
import { leaseNameOf } from "./lease-object.ts";

test("the name of a Lease is stable, because every version must find the same object", () => {
  expect(leaseNameOf("orders/42")).toBe("holdfast-orders-42-c4dd165f06c35f87f80d9c755d8703ef");
});

test("different lock names have different valid object names", () => {
  const names = ["a/b", "a.b", "A/B", "-a-b-", "..", "日本語", "x".repeat(511), "x".repeat(512)];
  const leaseNames = names.map(leaseNameOf);
  expect(new Set(leaseNames).size).toBe(names.length);
  for (const name of leaseNames) expect(name).toMatch(/^[a-z0-9][a-z0-9-]{0,251}[a-z0-9]$/);
});
