import { part, runConformance } from "@holdfast/conformance";
import { BUNDLE_ENV } from "@holdfast/test-servers";
import { afterAll, describe, test } from "vitest";
import { tableHarness } from "./harness.ts";
import type { SubjectOptions, TableSubject } from "./subject.ts";

interface SuiteOptions extends SubjectOptions {
  /** The half of the cases to run. Default: all cases. */
  readonly half?: 1 | 2;
}

/** Registers the conformance suite, and stops the subject after it. A short timeout makes the outage cases faster. */
export async function testConformance(
  subject: TableSubject,
  { half, ...overrides }: SuiteOptions = {},
): Promise<void> {
  const options = { commandTimeoutMs: 1_000, ...overrides };
  const { name, server, address } = subject;
  const url = subject.urlOf(address);
  await runConformance({
    concurrency: 5,
    runner: { describe, test, after: afterAll },
    ...(half !== undefined && { choose: part(half, 2) }),
    harness: await tableHarness({
      name,
      server,
      address,
      observer: subject.open(url),
      child: { module: subject.childModule, env: { ...BUNDLE_ENV, HOLDFAST_TEST_URL: url } },
      open: (target, given) => subject.open(subject.urlOf(target), given ?? options),
      remove: (lockName) => subject.remove(lockName),
      stop: () => subject.stop(),
    }),
  });
}
