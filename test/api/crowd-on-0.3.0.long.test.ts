import { expect, test } from "vitest";
import { fixtureOf } from "../../tools/backends/dist/index.js";
import { runCrowd } from "./crowd/crowd.ts";
import { usePackage } from "./subject.ts";

/** Shows that the crowd can fail. The run ends at the first violation, normally within seconds. */
const DURATION_MS = 300_000;

const fixture = fixtureOf("postgres");
const subject = usePackage("0.3.0")(fixture);

test("a crowd finds the races of 0.3.0 on PostgreSQL", { timeout: 2 * DURATION_MS }, async () => {
  const run = runCrowd(subject, fixture, { seed: 1, durationMs: DURATION_MS });
  await expect(run).rejects.toThrow(/^(exclusion|fencing|loss|leftover):/);
});
