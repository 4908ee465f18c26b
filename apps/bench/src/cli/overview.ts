import { backendStrategyIds, strategies } from "@holdfast/backends/bench/strategies";
import { Interruption } from "@holdfast/command-line";
import { type Plan, planItems } from "../method/plan.ts";
import { figureParts } from "../report/figure-parts.ts";
import { overviewSummary } from "../report/overview-summary.ts";
import { createProgress } from "../report/progress.ts";
import { gapParts, warningsOf } from "../report/report-parts.ts";
import { partText } from "../report/report-text.ts";
import type { Scenario } from "../scenario.ts";
import { scenarios } from "../scenarios.ts";
import { type Measured, measure } from "./measure.ts";
import { QUICK_ROUNDS, QUICK_SECONDS, quickScenarios } from "./quick.ts";

/** The title and the columns that the overview shows for each `--quick` scenario. */
const TABLES: Readonly<Record<string, readonly [title: string, shown: Record<string, string>]>> = {
  uncontended: ["acquire and release a free lock", { p50Us: "median" }],
  contended: [
    "64 callers compete for one lock, holding it for 1 ms",
    { switchesPerSecond: "hand-offs/s", overlaps: "overlapping\nholders" },
  ],
  handoff: [
    "time from a release until a waiting process acquires the lock",
    { handoffP50Ms: "median" },
  ],
};

/** The overview shows no idle commands, and has no time to warm up slow backends fully. */
const SHORT_WARM_UP = { quietMs: 0, extraWarmUpSlices: 1 };

const overviewScenarios = quickScenarios(scenarios).map((scenario): Scenario => {
  const [title = "", shown = {}] = TABLES[scenario.id] ?? [];
  return {
    ...scenario,
    variants: scenario.variants.map((variant) => ({
      ...variant,
      title,
      params: { ...variant.params, ...SHORT_WARM_UP },
    })),
    metrics: scenario.metrics.flatMap(({ id, kind }) =>
      shown[id] === undefined ? [] : [{ id, kind, title: shown[id] }],
    ),
  };
});

/** The plan of a run without flags. It also determines which servers are installed. */
export const overviewPlan: Plan = {
  items: planItems(
    overviewScenarios,
    strategies.filter(({ id }) => backendStrategyIds.includes(id)),
  ),
  seconds: QUICK_SECONDS,
  rounds: QUICK_ROUNDS,
};

/** Prints each table as soon as it is measured, followed by a summary. Returns the exit code. */
export async function overview(): Promise<number> {
  using interruption = new Interruption();
  const progress = await createProgress(process.stderr);
  progress.log(
    "measuring latency, contention and hand-off on each backend; this takes one to two minutes",
  );
  const remaining = [...overviewScenarios];
  const onPart = (soFar: Measured): void => {
    const scenario = remaining.shift();
    progress.stop();
    if (scenario === undefined) return;
    const texts = figureParts([scenario], soFar).map(partText);
    for (const text of texts) process.stdout.write(`\n${text}\n`);
  };
  const { signal } = interruption;
  const found = await measure(overviewPlan, [], { signal, progress, onPart }).finally(() =>
    progress.stop(),
  );
  const { results, notMeasured, complete } = found;
  const lines = [
    ...gapParts(notMeasured).map(partText),
    ...warningsOf({ ...found, notForGating: false }),
    ...(complete && results.length > 0 ? [overviewSummary(results)] : []),
    "More: npm run bench -- --full, --quick --peers (other libraries), --help",
  ];
  process.stdout.write(`\n${lines.join("\n")}\n`);
  return interruption.exitCode ?? 0;
}
