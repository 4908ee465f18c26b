import { describe, expect, test } from "vitest";
import { FAULT_FACTOR_MAX, type Load, measureWaits, type Waits } from "./waits/measure-waits.ts";

describe("Redlock's p99 wait under a service's load in zones", () => {
  test.each<Load>([
    { serverCount: 3, faults: ["down"], seed: 2 },
    { serverCount: 3, faults: ["frozen"], seed: 3 },
    { serverCount: 5, faults: ["down", "down"] },
    { serverCount: 5, faults: ["down", "frozen"] },
  ])("with $faults of $serverCount servers is at most 1.3 times that with all", async (load) => {
    const all = await measureWaits({ ...load, hasZones: true, faults: [] });
    const { p99Ms } = await measureWaits({ ...load, hasZones: true });
    expect(p99Ms / all.p99Ms).toBeLessThanOrEqual(FAULT_FACTOR_MAX);
  });

  describe.each<Partial<Load>>([
    { ttlMs: 2_000 },
    { ttlMs: 30_000 },
    { ttlMs: 60_000 },
    { memberTimeoutMs: 2_000 },
    { returnsAtMs: 10_000 },
    { returnsAtMs: 10_000, ttlMs: 60_000 },
  ])("with %j", (options) => {
    const load = { serverCount: 3, hasZones: true, seed: 2, ...options };
    let healthy: Promise<Waits> | undefined;

    test.each(["down", "frozen"] as const)(
      "and one server %s is at most 1.3 times that with all",
      async (fault) => {
        healthy ??= measureWaits(load);
        const all = await healthy;
        const { p99Ms } = await measureWaits({ ...load, faults: [fault] });
        expect(p99Ms / all.p99Ms).toBeLessThanOrEqual(FAULT_FACTOR_MAX);
      },
    );
  });

  // The manual states this limit: contended locks need every server nearby.
  test("with one server 50 ms slower is at most 7 times the ideal", async () => {
    const { timesIdeal } = await measureWaits({ serverCount: 3, hasZones: true, faults: ["slow"] });
    expect(timesIdeal).toBeLessThanOrEqual(7);
  });
});
