import { runConformance } from "@holdfast/conformance";
import { afterAll, describe, test } from "vitest";
import { ioredis, nodeRedis } from "./drivers.ts";
import { redlockHarness } from "./harness.ts";

const runner = { describe, test, after: afterAll };

for (const { driver, count } of [
  { driver: nodeRedis, count: 3 },
  { driver: ioredis, count: 5 },
]) {
  const name = `redlock of ${count} (${driver.name}), whole`;
  await runConformance({
    concurrency: 5,
    harness: { name, ...(await redlockHarness(driver, count)) },
    runner,
  });
}
