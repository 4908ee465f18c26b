import { runConformance } from "@holdfast/conformance";
import { afterAll, describe, test } from "vitest";
import { ioredis6, nodeRedis6 } from "./drivers.ts";
import { redisHarness } from "./harness.ts";

const runner = { describe, test, after: afterAll };

/** Drivers differ in how they handle connections and deliver messages. */
const OF_CONNECTIONS = /^(?:unknown|waiting|close)-/;

// driver-conformance.long.test.ts runs every case with every supported major version.
await runConformance({
  concurrency: 5,
  harness: { name: `redis (${nodeRedis6.name})`, ...(await redisHarness(nodeRedis6)) },
  runner,
  choose: ({ id }) => OF_CONNECTIONS.test(id),
});

/** The cases that depend on lock names. */
const OF_NAMES = /^(?:names|inspect|break|hand-over|loss)-/;

await runConformance({
  concurrency: 5,
  harness: { name: "redis, with a prefix", ...(await redisHarness(ioredis6, "team:a/")) },
  runner,
  choose: ({ id }) => OF_NAMES.test(id),
});
