import { beforeAll, expect, test } from "vitest";
import { checkSeeds, firstSeeds } from "./specification/check-seeds.ts";
import type { Program, Request } from "./specification/program.ts";
import { runProgram } from "./specification/run.ts";
import { memoryFixture, usePackage } from "./subject.ts";

/** Shows that the specification can fail: it must find the known faults of a released version. */
const SEED_COUNT = 5_000;
const PATIENCE_MS = 3_000;

const subject = usePackage("0.0.0")(memoryFixture);
let violations: string[];

beforeAll(async () => {
  const { failures } = await checkSeeds(subject, firstSeeds(SEED_COUNT), PATIENCE_MS);
  violations = failures.map(({ message }) => message.split("\n")[0] ?? "");
});

test.each([
  ["a nested call runs after the lease was lost", /^reentrancy: .* rejecting with LEASE_LOST$/],
  ["a nested call outlives the lock", /^reentrancy: .* without a valid lease/],
  ["a nested call gets more than its outer call", /^reentrancy: .* rejecting with UNSUPPORTED$/],
  ["lead inherits the default timeout", /^result: lead .* WAIT_TIMEOUT/],
  ["a call overtakes an earlier call of its client", /^fifo:/],
  ["close() releases a lock under a running callback", /^shutdown:/],
])("the specification detects this defect of the old release: %s", (_fault, pattern) => {
  expect(violations.filter((violation) => pattern.test(violation))).not.toEqual([]);
});

// Random programs rarely reach this fault, because another rule usually ends them first.
test("the specification finds that a job interrupted by close() blocks its period", async () => {
  const request: Request = {
    method: "once",
    names: ["a"],
    mode: {},
    reentrant: false,
    waitMs: undefined,
    hasSignal: false,
    hasMinimumHold: false,
    fails: true,
  };
  const program: Program = {
    clients: [{ factory: "createLocks", waitMs: undefined }],
    steps: [
      { action: { type: "call", pick: 0, request }, races: false },
      { action: { type: "close", pick: 0, shutdown: "graceful" }, races: true },
      { action: { type: "finish", pick: 0 }, races: false },
    ],
  };
  await using operator = await subject.open("createLocks");
  const run = runProgram(program, { subject, operator, patienceMs: PATIENCE_MS });
  await expect(run).rejects.toThrow(/^scheduled job:/);
});
