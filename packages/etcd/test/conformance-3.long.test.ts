import { part, runConformance } from "@holdfast/conformance";
import { afterAll, describe, test } from "vitest";
import { etcdHarness } from "./harness.ts";

/** A third of the suite, on a server of its own. */
await runConformance({
  harness: { name: "etcd", ...(await etcdHarness()) },
  runner: { describe, test, after: afterAll },
  choose: part(3, 3),
});
