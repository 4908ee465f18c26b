import * as fc from "fast-check";
import { expect, test } from "vitest";
import { medianOf, spreadOf } from "./spread.ts";

const values = fc.array(fc.double({ min: -1e9, max: 1e9, noNaN: true }), { minLength: 1 });

test("half of the values are at or below the median and half at or above it", async () => {
  await fc.assert(
    fc.property(values, (list) => {
      const median = medianOf(list);
      const half = list.length / 2;
      expect(list.filter((value) => value <= median).length).toBeGreaterThanOrEqual(half);
      expect(list.filter((value) => value >= median).length).toBeGreaterThanOrEqual(half);
    }),
  );
});

test("the median is independent of order and does not modify its input", async () => {
  await fc.assert(
    fc.property(values, (list) => {
      const before = [...list];
      expect(medianOf(list)).toBe(medianOf(list.toReversed()));
      expect(list).toEqual(before);
    }),
  );
});

test("the median ignores an outlier, and averages the middle values of an even count", () => {
  expect(medianOf([1, 2, 1_000_000])).toBe(2);
  expect(medianOf([1, 2, 3, 4])).toBe(2.5);
});

test("a spread has the median, minimum, maximum and number of rounds", () => {
  expect(spreadOf([3, 1, 2])).toEqual({ median: 2, min: 1, max: 3, rounds: 3 });
});

test("the median of an empty array throws", () => {
  expect(() => medianOf([])).toThrow(RangeError);
});
