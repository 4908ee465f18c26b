import { fixtures } from "../../tools/backends/dist/index.js";
import { defineIdleTests } from "./idle-tests.ts";
import { defineOutageTests } from "./outage-tests.ts";

/** These backends start several servers per test, and share most of their code with a single Redis server. */
const MULTI_SERVER_IDS = ["redis-sentinel", "redis-cluster", "redlock"];
const scenarioIds = ["silent", "read-only", "twice"];

defineOutageTests(
  fixtures
    .filter(({ suite }) => suite === "test")
    .map((fixture) => ({ fixture, ...(MULTI_SERVER_IDS.includes(fixture.id) && { scenarioIds }) })),
  10_000,
);

defineIdleTests(fixtures.filter(({ suite }) => suite === "test"));
