import { runConformance } from "@holdfast/conformance";
import { afterAll, describe, test } from "vitest";
import { clusterHarness } from "./cluster-harness.ts";

for (const driver of ["ioredis", "redis"] as const) {
  await runConformance({
    concurrency: 5,
    harness: { name: `redis, a cluster (${driver})`, ...(await clusterHarness(driver)) },
    runner: { describe, test, after: afterAll },
    // A cluster cannot be a quorum member.
    choose: ({ id }) => !id.startsWith("member-"),
  });
}
