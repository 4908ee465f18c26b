import * as fc from "fast-check";
import { expect, test } from "vitest";
import { runLengths } from "./run-lengths.ts";

test("returns the length of each run of equal values", () => {
  expect(runLengths([])).toEqual([]);
  expect(runLengths(["a", "a", "a", "b", "a", "a"])).toEqual([3, 1, 2]);
});

test("a strict rotation of contenders has only runs of length 1", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 2, max: 64 }), fc.integer({ min: 1, max: 500 }), (n, length) => {
      const turns = Array.from({ length }, (_, turn) => turn % n);
      expect(runLengths(turns)).toEqual(turns.map(() => 1));
    }),
  );
});
