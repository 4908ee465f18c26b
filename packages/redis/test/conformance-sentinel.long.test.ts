import { runConformance } from "@holdfast/conformance";
import { afterAll, describe, test } from "vitest";
import { sentinelHarness } from "./sentinel-harness.ts";

await runConformance({
  concurrency: 5,
  harness: { name: "redis, with Sentinel", ...(await sentinelHarness()) },
  runner: { describe, test, after: afterAll },
});
