import type { Gap } from "../harness/figures/outcome.ts";
import { withTimeLimit } from "../harness/rounds/time-budget.ts";
import { compareReports } from "../report/compare/compare-reports.ts";
import { commitLines } from "../report/sections/commit-text.ts";
import { comparisonSection } from "../report/sections/comparison-section.ts";
import { latencyLines } from "../report/sections/latency-text.ts";
import { gapSections, warningsOf } from "../report/sections/report-sections.ts";
import { sideBySide } from "../report/sections/side-by-side.ts";
import { sideBySideSection } from "../report/sections/side-by-side-tables.ts";
import { createProgress } from "../report/terminal/progress.ts";
import { sectionText } from "../report/terminal/report-text.ts";
import { OVERVIEW_MS_MAX, overviewPlan } from "../scenarios/plans/overview-plan.ts";
import { measure } from "../scenarios/run/measure.ts";
import type { ScenarioResult } from "../scenarios/run/scenario-result.ts";
import { measuringCommand } from "./measuring-command.ts";
import { exitCodeOf, type ScenarioRequest } from "./run-command.ts";

export type OverviewRequest = Pick<
  ScenarioRequest,
  "rounds" | "json" | "html" | "flags" | "compareWith"
>;

/** Measures every available backend and prints them side by side. Returns the exit code. */
export function overview(request: OverviewRequest): Promise<number> {
  return measuringCommand(request, {
    measure: (signal) => measureOverview(request, signal),
    textOf: overviewText,
    exitCodeOf,
  });
}

async function measureOverview(
  { rounds, flags, compareWith }: OverviewRequest,
  interruption: AbortSignal,
): Promise<ScenarioResult> {
  const progress = await createProgress(process.stderr);
  // A time limit would drop the rounds that the user asked for.
  const isLimited = rounds === undefined;
  const duration = isLimited
    ? "this takes up to two minutes"
    : "--rounds lifts the limit of two minutes";
  progress.log(`comparing the backends, on loopback and with latency; ${duration}`);
  const plan = isLimited ? overviewPlan : { ...overviewPlan, rounds, budgetSeconds: Infinity };
  const signal = isLimited
    ? withTimeLimit(interruption, OVERVIEW_MS_MAX, (text) => progress.log(text))
    : interruption;
  const found = await measure(plan, [], { signal, progress, onPartialResult() {} }).finally(() =>
    progress.stop(),
  );
  const report = { ...found, notForGating: false, flags };
  const comparison = compareWith && compareReports({ before: compareWith, after: report });
  return { ...report, ...(comparison && { comparison }) };
}

function overviewText(report: ScenarioResult): string {
  const { results, notMeasured, comparison } = report;
  const backends = sideBySide(report);
  const failures = notMeasured.filter(({ kind }) => kind === "failed");
  const lines = [
    ...(backends === undefined ? [] : [sectionText(sideBySideSection(backends))]),
    ...(results.some(({ params }) => "latencyMs" in params) ? latencyLines(report) : []),
    ...commitLines(report),
    ...(comparison === undefined ? [] : [sectionText(comparisonSection(comparison))]),
    ...gapSections(failures).map(sectionText),
    ...absentLines(notMeasured),
    ...warningsOf(report),
    "More: npm run bench -- --quick --peers (other libraries), --full, --help",
    "To choose a backend, run --workload and read docs/backends/comparison.md",
  ];
  return `\n${lines.join("\n")}\n`;
}

/** Each missing server was already logged. The suggested command installs it, or explains why it cannot. */
function absentLines(gaps: readonly Gap[]): readonly string[] {
  const ids = new Set(gaps.filter(({ kind }) => kind === "absent").map(({ strategy }) => strategy));
  if (ids.size === 0) return [];
  return [
    `No server was available for ${[...ids].join(", ")}.`,
    `To install and measure one: npm run bench -- --quick --strategies ${[...ids][0]}`,
  ];
}
