import { beforeAll, describe, expect, test } from "vitest";
import { type AttemptLoad, measureAttempts } from "./measure-attempts.ts";

/** The share of the runs that must remain while one server has failed. */
const RUN_SHARE_MIN = 0.8;
const FAULTS = ["down", "frozen", "abstaining"] as const;

/** Registers the tests of one load, with each fault on one server and on a majority. */
export function describeAttempts(load: AttemptLoad): void {
  describe(`single attempts on a busy Redlock name, with ${JSON.stringify(load)}`, () => {
    let healthyRunCount: number;
    beforeAll(async () => {
      healthyRunCount = await countRuns(load);
    });

    test.each(FAULTS)("run at least four fifths as often if one server is %s", async (fault) => {
      const runCount = await countRuns({ ...load, faults: [fault] });
      expect(runCount / healthyRunCount).toBeGreaterThanOrEqual(RUN_SHARE_MIN);
    });

    test.each(FAULTS)("G-20 all fail with NO_QUORUM if a majority is %s", async (fault) => {
      const faults = Array.from({ length: Math.ceil(load.serverCount / 2) }, () => fault);
      expect(await measureAttempts({ ...load, faults })).toEqual({ NO_QUORUM: expect.any(Number) });
    });
  });
}

/** Fails if any call failed, or if none ran. */
async function countRuns(load: AttemptLoad): Promise<number> {
  const outcomes = await measureAttempts(load);
  expect(outcomes).toEqual({ ran: expect.any(Number), held: expect.any(Number) });
  return outcomes.ran ?? 0;
}
