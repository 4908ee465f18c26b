import { expect, test } from "vitest";
import { measured, medianIn, RUN_MS_MAX } from "./measured.ts";

test.each([
  ["memory", ["semaphore", "readers", "readers"]],
  ["file", ["semaphore", "readers", "readers"]],
  ["postgres", ["semaphore", "readers", "readers"]],
  ["redlock", ["readers", "readers"]],
])(
  "%s runs the shared locks that it supports, and never exceeds their limit",
  async (id, scenarios) => {
    const results = await measured(
      "--strategies",
      id,
      "--scenarios",
      "semaphore,readers",
      "--rounds",
      "1",
      "--seconds",
      "1",
    );
    expect(results.map(({ scenario }) => scenario)).toEqual(scenarios);
    for (const result of results) {
      expect(medianIn(result, "acquisitionsPerSecond")).toBeGreaterThan(0);
      expect(medianIn(result, "overlaps")).toBe(0);
      expect(medianIn(result, "failures")).toBe(0);
    }
  },
  2 * RUN_MS_MAX,
);
