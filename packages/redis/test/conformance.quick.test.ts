import { runConformance } from "@holdfast/conformance";
import { afterAll, describe, test } from "vitest";
import { ioredis6 } from "./drivers.ts";
import { redisHarness } from "./harness.ts";

await runConformance({
  concurrency: 5,
  harness: { name: "redis (ioredis 6)", ...(await redisHarness(ioredis6)) },
  runner: { describe, test, after: afterAll },
  print: () => {},
});
