/** The type of an annotation that describes a check which a passing test has waived. */
export const EXCUSED = "excused";

/** A try of a test that failed while its process was paused. */
export interface PausedTry {
  readonly pauseMs: number;
  /** The message of the try's first error. */
  readonly error: string;
}

export interface TestOutcome {
  readonly file: string;
  /** The titles of the enclosing suites and of the test, outermost first. */
  readonly titles: readonly string[];
  readonly state: "passed" | "failed" | "skipped";
  /** The reason for a skip, if the test gave one. */
  readonly note: string | undefined;
  /** The message of a failed test's first error. */
  readonly error?: string | undefined;
  /** The messages of its `EXCUSED` annotations. */
  readonly excused?: readonly string[];
  /** The tries after which the test was repeated. */
  readonly pausedTries?: readonly PausedTry[] | undefined;
}

/** The conformance results of one provider. */
interface ConformanceCount {
  readonly provider: string;
  readonly ranCount: number;
  readonly failedCount: number;
  readonly skippedCount: number;
}

/** The totals of a run, and the tests that did not run. */
export interface RunSummary {
  readonly passedCount: number;
  readonly failedCount: number;
  readonly skippedCount: number;
  readonly conformance: readonly ConformanceCount[];
  readonly failed: readonly TestOutcome[];
  /** Tests that needed an unavailable server. */
  readonly notRun: readonly TestOutcome[];
  /** Tests that were skipped without a reason. */
  readonly unexplained: readonly TestOutcome[];
  /** One line for each check that a test has waived. */
  readonly excused: readonly string[];
  /** Tests that ran again after a pause, whatever their result. */
  readonly repeated: readonly TestOutcome[];
}

const CONFORMANCE_TITLE = /^conformance: (.+)$/;
/** A skip gives its reason in its note or at the end of its title. */
const NOT_RUN = /\bnot run: /;
const MISSING = /\bnot run: no ([a-z]+(?: server)?)/;
const EXPLAINED = /\((?:skipped|not run): .+\)$/;

/** `otherFailures` counts errors outside any file, such as unhandled rejections. */
export function summarize(tests: readonly TestOutcome[], otherFailures: number): RunSummary {
  const skipped = tests.filter(({ state }) => state === "skipped");
  const notRun = skipped.filter((test) => NOT_RUN.test(reasonOf(test)));
  return {
    passedCount: tests.filter(({ state }) => state === "passed").length,
    failedCount: tests.filter(({ state }) => state === "failed").length + otherFailures,
    skippedCount: skipped.length,
    conformance: countConformance(tests),
    failed: tests.filter(({ state }) => state === "failed"),
    notRun,
    unexplained: skipped.filter((test) => !notRun.includes(test) && !isExplained(test)),
    excused: tests.flatMap(({ titles, excused = [] }) =>
      excused.map((message) => `${titles.at(-1)}: ${message}`),
    ),
    repeated: tests.filter(({ pausedTries }) => pausedTries !== undefined),
  };
}

/** Names what the tests lacked, and how to provide it. */
export function notRunLine(tests: readonly TestOutcome[]): string {
  const missing = [...new Set(tests.map((test) => MISSING.exec(reasonOf(test))?.[1] ?? "server"))];
  const remedies = new Set(missing.map(remedyFor));
  return `NOT RUN, no ${missing.join(", no ")}: ${tests.length} tests. ${[...remedies].join(" ")}`;
}

function remedyFor(missing: string): string {
  if (missing === "docker") return "Start Docker.";
  if (!missing.endsWith("server")) return `Install ${missing}.`;
  return "Start Docker or install the servers (see tools/test-servers/README.md).";
}

function countConformance(tests: readonly TestOutcome[]): ConformanceCount[] {
  const states = new Map<string, TestOutcome["state"][]>();
  for (const { titles, state } of tests) {
    const provider = titles
      .map((title) => CONFORMANCE_TITLE.exec(title)?.[1])
      .find((found) => found !== undefined);
    if (provider === undefined) continue;
    states.set(provider, [...(states.get(provider) ?? []), state]);
  }
  return [...states]
    .map(([provider, ends]) => ({
      provider,
      ranCount: ends.filter((state) => state !== "skipped").length,
      failedCount: ends.filter((state) => state === "failed").length,
      skippedCount: ends.filter((state) => state === "skipped").length,
    }))
    .sort((a, b) => a.provider.localeCompare(b.provider));
}

function isExplained(test: TestOutcome): boolean {
  return test.note !== undefined || test.titles.some((title) => EXPLAINED.test(title));
}

function reasonOf(test: TestOutcome): string {
  return [test.note ?? "", ...test.titles].join(" ");
}
