import { expect, test } from "vitest";
import { measured, medianIn, RUN_MS_MAX } from "./measured.ts";

const TTL_MS = 2_000;
/** Allows for a waiter's longest retry delay on a busy machine. */
const GRANT_BOUND_MS = 600;

test(
  "a killed holder's lock is granted when its remaining TTL expires",
  async () => {
    const results = await measured(
      "--scenarios",
      "crash",
      "--strategies",
      "redis-ioredis,raw-ioredis",
      "--rounds",
      "1",
    );
    expect(results.map(({ strategy }) => strategy)).toEqual(["redis-ioredis", "raw-ioredis"]);
    for (const result of results) {
      const grantMs = medianIn(result, "grantMs") ?? Number.NaN;
      // In the first round the holder is killed after a quarter of its TTL, before any renewal.
      expect(grantMs).toBeGreaterThan(TTL_MS * 0.75 - GRANT_BOUND_MS);
      expect(grantMs).toBeLessThan(TTL_MS * 0.75 + GRANT_BOUND_MS);
      expect(medianIn(result, "grantOverTtl")).toBeCloseTo(grantMs / TTL_MS);
    }
  },
  RUN_MS_MAX,
);
