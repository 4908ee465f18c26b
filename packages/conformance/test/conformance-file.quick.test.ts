import { afterAll, describe, test } from "vitest";
import { runConformance } from "../src/index.ts";
import { fileHarness } from "./file-harness.ts";

await runConformance({
  concurrency: 5,
  harness: fileHarness(),
  runner: { describe, test, after: afterAll },
  print: () => {},
});
