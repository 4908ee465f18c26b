import { part, runConformance } from "@holdfast/conformance";
import { afterAll, describe, test } from "vitest";
import { etcdHarness } from "./harness.ts";

/** The third of the suite that `npm test` omits. */
await runConformance({
  concurrency: 5,
  harness: { name: "etcd", ...(await etcdHarness()) },
  runner: { describe, test, after: afterAll },
  choose: part(3, 3),
});
