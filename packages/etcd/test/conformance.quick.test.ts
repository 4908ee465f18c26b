import { part, runConformance } from "@holdfast/conformance";
import { afterAll, describe, test } from "vitest";
import { etcdHarness } from "./harness.ts";

/** Two thirds of the suite. */
await runConformance({
  concurrency: 5,
  harness: { name: "etcd", ...(await etcdHarness()) },
  runner: { describe, test, after: afterAll },
  print: () => {},
  choose: (each) => !part(3, 3)(each),
});
