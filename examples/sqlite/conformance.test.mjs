import { after, describe, test } from "node:test";
import { runConformance } from "holdfast/conformance";
import { createHarness } from "./harness.mts";

await runConformance({ harness: createHarness(), runner: { describe, test, after } });
