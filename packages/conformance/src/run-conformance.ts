import { AssertionError } from "node:assert";
import { systemClock } from "@holdfast/core";
import { CaseContext } from "./case-context.ts";
import { cases } from "./cases/index.ts";
import { ConcurrentCases, canRunConcurrently } from "./concurrent-cases.ts";
import { type ConformanceCase, caseTitle, skipReason } from "./conformance-case.ts";
import { type Facts, readFacts } from "./facts.ts";
import { GrantLog } from "./grant-log.ts";
import type { Harness } from "./harness.ts";
import { historyProblems } from "./history-problems.ts";
import { grantLogs } from "./logged-provider.ts";
import type { Runner } from "./runner.ts";

/** Longer than any case. A case that hangs stops keeping the process alive after this time. */
const KEEP_ALIVE_MS_MAX = 300_000;

/** Options for {@link runConformance}. */
export interface ConformanceOptions {
  /** Opens the provider under test and injects faults into its backend. */
  readonly harness: Harness;
  /** The test runner's functions, which register the cases. */
  readonly runner: Runner;
  /** Which cases to register. Default: all. See {@link part}. */
  readonly choose?: (each: ConformanceCase) => boolean;
  /**
   * The number of cases that may run at the same time, within the runner's own limit. Needs `runner.test.concurrent`.
   * Concurrent cases use TTLs of at least 2 seconds. Cases that inject faults still run alone. Default: 1.
   */
  readonly concurrency?: number;
  /** Receives a summary line, and one line per skipped case. Default: write to standard error. */
  readonly print?: (line: string) => void;
}

/**
 * Registers every case with the test runner, under `conformance: <harness name>`. Await it at the
 * top level of a test file: it first opens a client to read the provider's capabilities, which
 * determine the cases to skip. The title of a skipped case includes the reason.
 *
 * @example
 * await runConformance({
 *   harness: { name: "mine", open: async () => myProvider({ url }) },
 *   runner: { describe, test, after: afterAll },
 * });
 * @throws The error from `harness.open()`, if the first client cannot be opened.
 * @throws A `RangeError` or `TypeError`, if `concurrency` is invalid or the runner cannot provide it.
 */
export async function runConformance(options: ConformanceOptions): Promise<void> {
  const { harness, runner, concurrency = 1 } = options;
  checkConcurrency(concurrency, runner);
  const print = options.print ?? ((line) => process.stderr.write(`${line}\n`));
  const facts = await factsOf(harness);
  const chosen = cases.filter(options.choose ?? (() => true));
  const reasons = new Map(chosen.map((each) => [each, skipReason(each, facts)]));
  const skipCount = [...reasons.values()].filter((reason) => reason !== undefined).length;
  print(
    `conformance: ${harness.name}: ${chosen.length} cases, ${chosen.length - skipCount} to run, ${skipCount} skipped`,
  );
  const together = chosen.filter((each) => concurrency > 1 && canRunConcurrently(each, facts));
  runner.describe(`conformance: ${harness.name}`, () => {
    const group = new ConcurrentCases(facts, harness, concurrency);
    for (const each of together) {
      reasons.delete(each);
      runner.test.concurrent?.(caseTitle(each), () =>
        group.admit((context) => runIn(context, each)),
      );
    }
    if (together.length > 0) {
      runner.test("G-09 the concurrent cases left nothing on the backend", () => group.finish());
    }
    for (const [each, reason] of reasons) {
      if (reason === undefined) {
        runner.test(caseTitle(each), () => runCase(each, facts, harness));
      } else {
        const title = `${caseTitle(each)} (skipped: ${reason})`;
        print(`conformance: ${harness.name}: ${title}`);
        runner.test.skip(title, async () => undefined);
      }
    }
    runner.after(async () => {
      await harness.close?.();
    });
  });
}

function checkConcurrency(concurrency: number, runner: Runner): void {
  if (!Number.isInteger(concurrency) || concurrency < 1) {
    throw new RangeError(`concurrency must be a positive integer, but is ${concurrency}`);
  }
  if (concurrency > 1 && runner.test.concurrent === undefined) {
    throw new TypeError("concurrency needs a runner with test.concurrent, such as Vitest or Jest");
  }
}

/**
 * Runs one case without a test runner, then checks that it left no lock data on the backend. Does
 * not evaluate the case's `skip` function.
 *
 * @example
 * await runCase(cases[0], await factsOf(harness), harness);
 * @throws An `AssertionError`, or the provider's own error, if the case fails.
 */
export async function runCase(
  conformanceCase: ConformanceCase,
  facts: Facts,
  harness: Harness,
): Promise<void> {
  await runIn(new CaseContext(facts, harness), conformanceCase);
}

async function runIn(context: CaseContext, conformanceCase: ConformanceCase): Promise<void> {
  // The timers of a lease do not keep the process alive, and a backend may have no socket that does.
  const keepAlive = systemClock.setTimer(KEEP_ALIVE_MS_MAX, () => undefined);
  try {
    await runAndClose(context, conformanceCase);
  } finally {
    keepAlive.cancel();
  }
}

/** Whether only the provider's own calls can end a grant early. That is unknown for a case from outside the suite. */
function keepsGrants(each: ConformanceCase, facts: Facts): boolean {
  if (!cases.includes(each) || facts.capabilities.exclusion === "none") return false;
  const faults = new Set(facts.faults);
  faults.delete("forget");
  faults.delete("deleteOutside");
  if (facts.capabilities.endsBy === "session") faults.delete("killConnections");
  return skipReason(each, { ...facts, faults }) === undefined;
}

async function runAndClose(context: CaseContext, conformanceCase: ConformanceCase): Promise<void> {
  const log = new GrantLog();
  if (keepsGrants(conformanceCase, context.facts)) grantLogs.set(context, log);
  await context.begin();
  try {
    await conformanceCase.run(context);
  } catch (error) {
    // Report the failure of the case, not the cleanup errors that follow from it.
    await context.close().catch(() => undefined);
    // An error that looks like bad timing must not hide two holders.
    const recorded = await historyProblems(context.history, context.harness).catch(() => []);
    const problems = log.violation === undefined ? recorded : [log.violation, ...recorded];
    if (problems.length === 0) throw error;
    const message = [error instanceof Error ? error.message : String(error), ...problems].join(
      "\n",
    );
    throw Object.assign(new AssertionError({ message }), { cause: error });
  }
  await context.finish();
}

/**
 * Opens a client, reads the facts that the provider and harness declare, and closes the client.
 *
 * @example
 * const { capabilities } = await factsOf(harness);
 * @throws The error from `harness.open()`.
 */
export async function factsOf(harness: Harness): Promise<Facts> {
  const provider = await harness.open();
  try {
    return readFacts(provider, harness);
  } finally {
    await provider[Symbol.asyncDispose]();
  }
}
