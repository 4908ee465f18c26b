import { COMPARED_ROUNDS_MIN, changeBetween } from "../../harness/figures/difference.ts";
import { isFault } from "../../harness/figures/faults.ts";
import { isAt, type Result } from "../../harness/figures/outcome.ts";
import type { MetricKind } from "../../harness/scenario.ts";
import type { Comparison, Figure, ScenarioResult } from "../../scenarios/run/scenario-result.ts";
import { metricOf } from "../sections/metric-of.ts";
import { figureWarnings } from "../sections/report-sections.ts";
import { change, linesOfBoth, measuredLine, setupChanges } from "./setup.ts";
import { haveSimilarSlices, sliceSetting } from "./slices.ts";

/** These kinds do not depend on machine speed. All others are compared only as ratios. */
const EXACT_KINDS: readonly (MetricKind | undefined)[] = ["count", "index", "kib"];

/** The fields in which two results must match to be comparable, in the order in which they are checked. */
const COMMON: Readonly<Record<string, (result: Result) => string>> = {
  strategies: ({ strategy }) => strategy,
  scenarios: ({ scenario }) => scenario,
  variants: ({ variant }) => variant,
  params: ({ params }) =>
    Object.entries(params)
      .toSorted()
      .map((param) => param.join(" "))
      .join(" "),
};

export interface ReportPair {
  readonly before: ScenarioResult;
  readonly after: ScenarioResult;
}

/**
 * Finds the figures that changed between two runs. Only ratios and counts with the same
 * params are compared, and counts only if the slice lengths are similar. Absolute times are never compared.
 */
export function compareReports(pair: ReportPair): Comparison {
  const figuresOf = ({ results }: ScenarioResult) => new Map(results.flatMap(comparableIn));
  const older = figuresOf(pair.before);
  const figures = [...figuresOf(pair.after)].flatMap(([key, { figure, spread: after }]) => {
    const before = older.get(key)?.spread;
    const isCount = figure.dividedBy === undefined;
    if (before === undefined) return [];
    if (isCount && !haveSimilarSlices(figure.scenario, pair.before, pair.after)) return [];
    return [{ ...figure, before, after }];
  });
  const having = (...verdicts: readonly ReturnType<typeof changeBetween>[]) =>
    figures.filter(({ before, after, metric }) =>
      verdicts.includes(changeBetween(before, after, isFault(metric))),
    );
  const unknown = having("unknown");
  const unknownCount = unknown.length;
  const isCutShort = (["before", "after"] as const).some(
    (side) =>
      !pair[side].complete && unknown.some((figure) => figure[side].rounds < COMPARED_ROUNDS_MIN),
  );
  return {
    changes: having("higher", "lower"),
    comparedCount: figures.length - unknownCount,
    unknownCount,
    ...(isCutShort && { isCutShort }),
    runs: linesOfBoth(pair.before, pair.after, runLines),
    differences: [...(figures.length === 0 ? mismatchOf(pair) : []), ...differencesOf(pair)],
  };
}

function runLines(run: ScenarioResult): readonly string[] {
  const unfinished = run.isRunning ? " Still running." : " Interrupted.";
  return [`${measuredLine(run)}${run.complete ? "" : unfinished}`, ...figureWarnings(run)];
}

/** Describes the first field in which two runs have no results in common. */
function mismatchOf({ before, after }: ReportPair): readonly string[] {
  let [old, now] = [before.results, after.results];
  for (const [what, read] of Object.entries(COMMON)) {
    const [had, has] = [new Set(old.map(read)), new Set(now.map(read))];
    const isShared = (result: Result): boolean => had.has(read(result)) && has.has(read(result));
    old = old.filter(isShared);
    now = now.filter(isShared);
    if (now.length === 0) return [`${what}: ${[...had].join(", ")} → ${[...has].join(", ")}`];
  }
  return [];
}

/** Returns the comparable counts and ratios of a result, each with a key that is stable across runs. */
function comparableIn({ strategy, scenario, variant, params, metrics, ratios }: Result) {
  const counts = Object.entries(metrics)
    .filter(([metric]) => EXACT_KINDS.includes(metricOf(scenario, metric)?.kind))
    .map(([metric, spread]) => ({ metric, spread, more: {} }));
  const quotients = Object.entries(ratios).flatMap(([dividedBy, spreads]) =>
    Object.entries(spreads).map(([metric, spread]) => ({ metric, spread, more: { dividedBy } })),
  );
  return [...counts, ...quotients].map(({ metric, spread, more }) => {
    const figure: Figure = { strategy, scenario, variant, metric, ...more };
    const key = JSON.stringify([figure, Object.entries(params).toSorted()]);
    return [key, { figure, spread }] as const;
  });
}

function differencesOf({ before, after }: ReportPair): readonly string[] {
  // An interruption or a time budget leaves fewer rounds than the flags ask for.
  const rounds = after.results.flatMap((now) => {
    const old = before.results.find((result) => isAt(result, now));
    return old ? change("rounds:", roundCountOf(old), roundCountOf(now)) : [];
  });
  return [
    ...setupChanges(before, after),
    ...change("seconds per slice:", sliceSetting(before), sliceSetting(after)),
    ...new Set(rounds),
  ];
}

/** Undefined for a result without figures. */
function roundCountOf({ metrics }: Result): number | undefined {
  return Math.max(0, ...Object.values(metrics).map(({ rounds }) => rounds)) || undefined;
}
