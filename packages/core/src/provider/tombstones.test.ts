import { expect, test } from "vitest";
import { Tombstones, tombstoneMs } from "./tombstones.ts";

test("a tombstone lasts for two TTLs, and at least a minute", () => {
  expect([tombstoneMs(1_000), tombstoneMs(30_000), tombstoneMs(40_000)]).toEqual([
    60_000, 60_000, 80_000,
  ]);
});

test("a tombstone is kept until it has expired and another is added", () => {
  const tombstones = new Tombstones();
  tombstones.add("a", 1_000, 0);
  tombstones.add("b", 1_000, 59_999);
  expect([tombstones.has("a"), tombstones.has("b"), tombstones.has("c")]).toEqual([
    true,
    true,
    false,
  ]);
  tombstones.add("c", 1_000, 60_000);
  expect([tombstones.has("a"), tombstones.has("b")]).toEqual([false, true]);
});
