import { runConformance } from "@holdfast/conformance";
import { ensureServers } from "@holdfast/test-servers";
import { afterAll, describe, test } from "vitest";
import { clusterHarness } from "./cluster-harness.ts";

const [source] = await ensureServers(["redis"]);

const isLocal = source?.available === true && source.source === "local";

for (const driver of isLocal ? (["ioredis", "redis"] as const) : []) {
  await runConformance({
    harness: { name: `redis, a cluster (${driver})`, ...(await clusterHarness(driver)) },
    runner: { describe, test, after: afterAll },
    // A cluster cannot be a quorum member.
    choose: ({ id }) => !id.startsWith("member-"),
  });
}

if (!isLocal) test("cluster conformance", ({ skip }) => skip("not run: no local redis-server"));
