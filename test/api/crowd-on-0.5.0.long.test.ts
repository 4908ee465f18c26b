import { expect, test } from "vitest";
import { fixtureOf } from "../../tools/backends/dist/index.js";
import { runNearDeadlines } from "./near-deadlines/run.ts";
import { usePackage } from "./subject.ts";

/** Shows that the crowd can fail. The run ends at the first violation, normally within a minute. */
const DURATION_MS = 900_000;

const fixture = fixtureOf("etcd");
const subject = usePackage("0.5.0")(fixture);

test("a crowd near its deadlines finds two holders in 0.5.0 on etcd", {
  timeout: 3 * DURATION_MS,
}, async () => {
  await expect(runNearDeadlines(subject, fixture, DURATION_MS)).rejects.toThrow(/^exclusion:/);
});
