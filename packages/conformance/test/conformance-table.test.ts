import { afterAll, describe, test } from "vitest";
import { part, runConformance } from "../src/index.ts";
import { tableHarness } from "./table-harness.ts";

await runConformance({
  concurrency: 5,
  harness: tableHarness(),
  runner: { describe, test, after: afterAll },
  // Other in-memory providers already run the full suite, so this provider does so only in `npm run test:all`.
  ...(process.env["HOLDFAST_LONG_TESTS"] === "1" ? {} : { choose: part(1, 4) }),
});
