import { writeFileSync } from "node:fs";
import type { Reporter, TestCase, TestModule, Vitest } from "vitest/node";
import { relativePath, rootFolder } from "../../scripts/workspace.mjs";
import {
  EXCUSED,
  notRunLine,
  type RunSummary,
  summarize,
  type TestOutcome,
} from "./run-summary.ts";

const NO_SERVER = "not run: no server";
/** Further tests are only counted, so that a long list does not push the result off the screen. */
const LISTED_MAX = 40;
const ERROR_LENGTH_MAX = 300;

/**
 * Prints the conformance results per provider, the tests that lacked a server, the excused checks, the repeated tests,
 * and the totals as the last line. With `CI=true`, a test that did not run or was skipped without a reason counts as a failure.
 */
export class SummaryReporter implements Reporter {
  #vitest: Vitest | undefined;

  onInit(vitest: Vitest): void {
    this.#vitest = vitest;
  }

  /** Vitest prints errors only at the end, which can be many minutes later. */
  onTestCaseResult(test: TestCase): void {
    const result = test.result();
    if (result.state !== "failed") return;
    // The stack of a timeout does not include its message.
    const errors = result.errors.map(({ stack = "", message, diff = "" }) =>
      stack.includes(message) ? [stack, diff] : [message, stack, diff],
    );
    const title = `FAILED ${fileOf(test.module)} > ${test.fullName}`;
    this.#vitest?.logger.log([title, ...errors.flat()].join("\n"));
  }

  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const tests = [...modules.flatMap(testOutcomes), ...modules.flatMap(brokenSuites)];
    const summary = this.#strict(summarize(tests, unhandledErrors.length));
    const print = (line: string) => this.#vitest?.logger.log(line);
    for (const line of summaryLines(summary, this.#isFiltered)) print(line);
    const file = process.env["HOLDFAST_SUMMARY_FILE"];
    if (file === undefined) print(countLine(summary));
    else writeFileSync(file, JSON.stringify(summary, undefined, 2));
  }

  get #isFiltered(): boolean {
    return this.#vitest?.config.testNamePattern !== undefined;
  }

  #strict(summary: RunSummary): RunSummary {
    if (process.env["CI"] !== "true" || this.#isFiltered) return summary;
    const strayCount = summary.unexplained.length + summary.notRun.length;
    if (strayCount > 0) process.exitCode = 1;
    return {
      ...summary,
      failedCount: summary.failedCount + strayCount,
      skippedCount: summary.skippedCount - strayCount,
    };
  }
}

/** A file that needed a missing server at import time has no tests, so the file itself is listed. */
function testOutcomes(module: TestModule): TestOutcome[] {
  const tests = [...module.children.allTests()].map(toTestEnd);
  if (tests.length > 0 || module.state() !== "skipped") return tests;
  return [{ file: fileOf(module), titles: ["every test"], state: "skipped", note: NO_SERVER }];
}

function toTestEnd(test: TestCase): TestOutcome {
  const titles = [test.name];
  let suiteNote = test.module.meta().notRun;
  for (let parent = test.parent; parent.type === "suite"; parent = parent.parent) {
    titles.unshift(parent.name);
    suiteNote ??= parent.meta().notRun;
  }
  const result = test.result();
  return {
    file: fileOf(test.module),
    titles,
    state: result.state === "pending" ? "failed" : result.state,
    note: result.state === "skipped" ? (result.note ?? suiteNote ?? reasonOf(titles)) : undefined,
    error: result.errors?.[0]?.message,
    excused: test.annotations().flatMap(({ type, message }) => (type === EXCUSED ? [message] : [])),
    pausedTries: test.meta().pausedTries,
  };
}

/** In a run without servers, an unexplained skip is attributed to the missing server. */
function reasonOf(titles: readonly string[]): string | undefined {
  if (titles.some((title) => title.includes("(skipped: "))) return undefined;
  return process.env["HOLDFAST_NO_SERVER_FOUND"] === "1" ? NO_SERVER : undefined;
}

function fileOf(module: TestModule): string {
  return relativePath(rootFolder, module.moduleId);
}

/** Reports files that failed to load and suites whose hooks failed, because their tests are not marked as failed. */
function brokenSuites(module: TestModule): TestOutcome[] {
  return [module, ...module.children.allSuites()]
    .filter((suite) => suite.errors().length > 0)
    .map((suite) => ({
      file: fileOf(module),
      titles: suite.type === "suite" ? [suite.fullName, "set-up"] : ["set-up"],
      state: "failed",
      note: undefined,
      error: suite.errors()[0]?.message,
    }));
}

function summaryLines(summary: RunSummary, isFiltered: boolean): string[] {
  const tried = summary.conformance.filter(({ ranCount }) => ranCount > 0 || !isFiltered);
  const lines = tried.map(
    ({ provider, ranCount, failedCount, skippedCount }) =>
      `conformance: ${provider}: ${ranCount} cases ran, ${failedCount} failed, ` +
      `${skippedCount} skipped${isFiltered ? "" : " by a declared capability"}`,
  );
  if (summary.notRun.length > 0) {
    lines.push(notRunLine(summary.notRun), ...listed(summary.notRun));
  }
  if (summary.unexplained.length > 0 && !isFiltered) {
    lines.push(
      `SKIPPED WITHOUT A REASON: ${summary.unexplained.length} tests.`,
      ...listed(summary.unexplained),
    );
  }
  if (summary.excused.length > 0) {
    lines.push(
      `EXCUSED: ${summary.excused.length} cases failed in an outage longer than they must outlast.`,
      ...summary.excused.map((line) => `  ${line}`),
    );
  }
  if (summary.repeated.length > 0) {
    lines.push(
      `REPEATED: ${summary.repeated.length} tests failed while their process was paused, and ran again.`,
      ...summary.repeated.flatMap(repetitionLines),
    );
  }
  return lines;
}

function repetitionLines({ file, titles, state, pausedTries = [] }: TestOutcome): string[] {
  return [
    `  ${file}: ${titles.join(" > ")}: ${state}`,
    ...pausedTries.map(({ pauseMs, error }, index) => {
      const oneLine = error.replaceAll(/\s+/g, " ").trim().slice(0, ERROR_LENGTH_MAX);
      return `    try ${index + 1}, paused for ${pauseMs} ms: ${oneLine}`;
    }),
  ];
}

function listed(tests: readonly TestOutcome[]): string[] {
  const lines = tests
    .slice(0, LISTED_MAX)
    .map(({ file, titles }) => `  ${file}: ${titles.join(" > ")}`);
  return tests.length > LISTED_MAX ? [...lines, `  and ${tests.length - LISTED_MAX} more`] : lines;
}

function countLine({ passedCount, failedCount, skippedCount }: RunSummary): string {
  return `${passedCount} passed, ${failedCount} failed, ${skippedCount} skipped`;
}
