import { describe, expect, test } from "vitest";
import { FAULT_FACTOR_MAX, measureWaits, type Waits } from "./waits/measure-waits.ts";

/** A seed gives the same waits on every machine, so these limits are close to the present figures. */
describe("the p99 wait under a service's load", () => {
  test("on Redis is at most 1.2 times the ideal", async () => {
    const { timesIdeal, commandsPerRequest } = await measureWaits({ serverCount: 1 });
    expect(timesIdeal).toBeLessThanOrEqual(1.2);
    expect(commandsPerRequest).toBeLessThanOrEqual(2.15);
  });

  test("on Redlock is at most 1.3 times the ideal", async () => {
    const { timesIdeal, commandsPerRequest } = await measureWaits({ serverCount: 3 });
    expect(timesIdeal).toBeLessThanOrEqual(1.3);
    expect(commandsPerRequest).toBeLessThanOrEqual(8.1);
  });

  describe("on Redlock in three zones", () => {
    const zones = { serverCount: 3, hasZones: true };
    let healthy: Promise<Waits> | undefined;
    const withAllServers = (): Promise<Waits> => {
      healthy ??= measureWaits(zones);
      return healthy;
    };

    test("is at most 1.6 times the ideal", async () => {
      const { timesIdeal, commandsPerRequest } = await withAllServers();
      expect(timesIdeal).toBeLessThanOrEqual(1.6);
      expect(commandsPerRequest).toBeLessThanOrEqual(8.1);
    });

    test("with a TTL of 30 s and one server down is at most 1.3 times that with all", async () => {
      const all = await measureWaits({ ...zones, ttlMs: 30_000 });
      const { p99Ms } = await measureWaits({ ...zones, ttlMs: 30_000, faults: ["down"] });
      expect(p99Ms / all.p99Ms).toBeLessThanOrEqual(FAULT_FACTOR_MAX);
    });

    describe.each(["down", "frozen"] as const)("while one server is %s", (fault) => {
      test.each([0, 1, 2])("at rank %i is at most 1.3 times that with all", async (rank) => {
        const all = await withAllServers();
        const { p99Ms, commandsPerRequest } = await measureWaits({
          ...zones,
          faults: [fault],
          rank,
        });
        expect(p99Ms / all.p99Ms).toBeLessThanOrEqual(FAULT_FACTOR_MAX);
        expect(commandsPerRequest).toBeLessThanOrEqual(all.commandsPerRequest);
      });
    });
  });
});
