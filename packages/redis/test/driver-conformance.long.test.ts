import { runConformance } from "@holdfast/conformance";
import { afterAll, describe, test } from "vitest";
import { drivers, ioredis6 } from "./drivers.ts";
import { redisHarness } from "./harness.ts";

const runner = { describe, test, after: afterAll };

for (const driver of drivers.filter((each) => each !== ioredis6)) {
  const name = `redis (${driver.name}), whole`;
  await runConformance({
    concurrency: 5,
    harness: { name, ...(await redisHarness(driver)) },
    runner,
  });
}

// `withPrefix` is in core, so one pass with a prefix covers every backend.
await runConformance({
  concurrency: 5,
  harness: { name: "redis, with a prefix, whole", ...(await redisHarness(ioredis6, "team:a/")) },
  runner,
});
