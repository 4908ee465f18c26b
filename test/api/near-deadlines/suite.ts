import { describe, test } from "vitest";
import { type Fixture, usePackage } from "../subject.ts";
import { PHASE_MS_MAX, runNearDeadlines } from "./run.ts";

const { HOLDFAST_API_SECONDS } = process.env;
const durationMs = Number(HOLDFAST_API_SECONDS ?? 30) * 1_000;
/** The run reports a phase that does not end, and stops its processes. */
const timeout = durationMs + 4 * PHASE_MS_MAX;
/** The processes mostly wait, so several backends run together. */
const GROUP_SIZE = 5;

/** Defines a test for each backend. */
export function testNearDeadlines(fixtures: readonly Fixture[]): void {
  if (fixtures.length === 0) {
    test.skip("HOLDFAST_API_BACKENDS selects no backend of this file");
    return;
  }
  const useBackend = usePackage();
  for (let start = 0; start < fixtures.length; start += GROUP_SIZE) {
    describe("G-01 G-04 a crowd near its deadlines", { timeout }, () => {
      describe.concurrent.each(fixtures.slice(start, start + GROUP_SIZE))("on $id", (fixture) => {
        const subject = useBackend(fixture);

        test("has one holder at a time, and rising tokens", async () => {
          const outcomes = await runNearDeadlines(subject, fixture, durationMs);
          if (HOLDFAST_API_SECONDS) console.info(fixture.id, JSON.stringify(outcomes));
        });
      });
    });
  }
}
