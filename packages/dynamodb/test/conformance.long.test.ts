import { runConformance } from "@holdfast/conformance";
import { afterAll, describe, test } from "vitest";
import { startHarness } from "./harness.ts";

await runConformance({
  harness: await startHarness(),
  runner: { describe, test, after: afterAll },
});
