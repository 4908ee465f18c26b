import * as fc from "fast-check";
import { expect, test } from "vitest";
import { jainIndex } from "./jain-index.ts";

const shares = fc.array(fc.nat({ max: 1000 }), { minLength: 1, maxLength: 64 });

test("Jain's fairness index is between 1/n and 1", async () => {
  await fc.assert(
    fc.property(shares, (list) => {
      const index = jainIndex(list);
      expect(index).toBeGreaterThanOrEqual(1 / list.length - 1e-9);
      expect(index).toBeLessThanOrEqual(1 + 1e-9);
    }),
  );
});

test("Jain's fairness index is independent of order and scale", async () => {
  await fc.assert(
    fc.property(shares, fc.integer({ min: 1, max: 100 }), (list, factor) => {
      expect(jainIndex(list.toReversed())).toBeCloseTo(jainIndex(list));
      expect(jainIndex(list.map((share) => share * factor))).toBeCloseTo(jainIndex(list));
    }),
  );
});

test("equal shares give 1, and a single winner gives 1/n", () => {
  expect(jainIndex([5, 5, 5, 5])).toBe(1);
  expect(jainIndex([20, 0, 0, 0])).toBe(0.25);
  expect(jainIndex([0, 0])).toBe(1);
});
