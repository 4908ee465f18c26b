import { expect, test } from "vitest";
import { measured, medianIn, RUN_MS_MAX } from "./measured.ts";

const TTL_MS = 2_000;

test(
  "the requests of a new client and of a long wait are counted, and a takeover waits for the TTL",
  async () => {
    const results = await measured("--scenarios", "polling", "--strategies", "dynamodb,file");
    expect(results.map(({ strategy }) => strategy)).toEqual(["dynamodb"]);
    for (const result of results) {
      expect(medianIn(result, "firstCycleCommands")).toBe(3);
      expect(medianIn(result, "waitCommandsPerSecond")).toBeGreaterThan(1);
      expect(medianIn(result, "waitCommandsPerSecond")).toBeLessThan(2.5);
      expect(medianIn(result, "takeoverMs")).toBeGreaterThan(TTL_MS);
    }
  },
  2 * RUN_MS_MAX,
);
