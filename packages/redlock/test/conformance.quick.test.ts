import { runConformance } from "@holdfast/conformance";
import { afterAll, describe, test } from "vitest";
import { ioredis } from "./drivers.ts";
import { redlockHarness } from "./harness.ts";

await runConformance({
  concurrency: 5,
  harness: { name: "redlock of 3 (ioredis)", ...(await redlockHarness(ioredis, 3)) },
  runner: { describe, test, after: afterAll },
  print: () => {},
});
