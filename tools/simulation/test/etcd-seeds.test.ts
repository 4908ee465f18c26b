import { beforeEach, expect, test } from "vitest";
import { spyOnWarnings } from "../../../test/support/spy-on-warnings.ts";
import { simulate } from "../src/simulate.ts";

/** The seeds are fixed, because patches in `test/red` rely on them. `sim-seeds.test.ts` runs new seeds. */
const RUNS = [
  ["G-01 G-04 locks are exclusive and tokens rise under all faults", "etcd-mixed", 60],
  ["G-01 a lease near its deadline keeps its key", "etcd-deadlines", 120],
  ["G-01 an adopted lease keeps its key", "etcd-adoptions", 100],
  ["G-01 an extended lease keeps its key", "etcd-extensions", 140],
  ["G-03 no lease is lost while every response arrives in time", "etcd-healthy", 40],
  ["G-06 no key remains after the database was full", "etcd-quota", 40],
] as const;

beforeEach(() => {
  spyOnWarnings();
  // Capturing stack traces would dominate the time of a run.
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  return () => {
    Error.stackTraceLimit = stackTraceLimit;
  };
});

test.for(RUNS)("%s (%s, %i seeds)", { timeout: 300_000 }, async ([, workload, seedCount]) => {
  for (let seed = 1; seed <= seedCount; seed += 1) {
    const { violations } = await simulate(seed, { workload });
    expect(violations, `npm run sim -- --seed ${seed} --workload ${workload} --trace`).toEqual([]);
  }
});
