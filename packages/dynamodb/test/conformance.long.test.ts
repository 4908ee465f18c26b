import { runConformance } from "@holdfast/conformance";
import { afterAll, describe, test } from "vitest";
import { startHarness } from "./harness.ts";

await runConformance({
  concurrency: 3,
  harness: await startHarness(),
  runner: { describe, test, after: afterAll },
});
