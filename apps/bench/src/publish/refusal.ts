import { spreadText } from "../harness/figures/format-number.ts";
import { warmCycleCountOf } from "../scenarios/building-blocks/warm-up.ts";
import { isOf } from "../scenarios/plans/named-variants.ts";
import { NOISY, type ScenarioResult } from "../scenarios/run/scenario-result.ts";
import { HEADLINE_ROWS, type HeadlineRow } from "./headline.ts";

/** Two equal libraries have the same winner in all of seven rounds once in 64 comparisons. */
export const ROUNDS_MIN = 7;

/** A reason not to publish a run. */
export interface Flaw {
  /** Completes "This run …". */
  readonly summary: string;
  readonly detail: string;
}

/** Returns the reasons not to publish a run, the most serious first. */
export function flawsOf(report: ScenarioResult): readonly Flaw[] {
  const { complete, results } = report;
  const short = results.filter(({ values }) =>
    Object.values(values).some(({ length }) => length < ROUNDS_MIN),
  );
  const details: Readonly<Record<string, readonly string[]>> = {
    [NOISY]: HEADLINE_ROWS.flatMap((row) => noiseIn(report, row)),
    "was not fully warmed up": HEADLINE_ROWS.flatMap((row) => coldIn(report, row)),
    "had too few rounds":
      short.length === 0
        ? []
        : [`${short.length} of ${results.length} results have fewer than ${ROUNDS_MIN}`],
    "is incomplete": [
      ...(complete ? [] : ["it did not finish"]),
      ...HEADLINE_ROWS.flatMap((row) => missingIn(report, row)),
    ],
  };
  return Object.entries(details).flatMap(([summary, found]) =>
    found.length === 0 ? [] : [{ summary, detail: found.join("; ") }],
  );
}

/** True if noise is the only reason why the run was refused. Its other rows can still be published. */
export function isOnlyNoisy(report: ScenarioResult): boolean {
  return report.refused?.length === 1 && flawsOf(report)[0]?.summary === NOISY;
}

export function flawText({ summary, detail }: Flaw): string {
  return `This run ${summary}: ${detail}.`;
}

/** Only the metrics of the row count, because a tail latency varies even on an idle machine. */
export function noiseIn(
  { noise }: Pick<ScenarioResult, "noise">,
  { namedVariant, metrics }: HeadlineRow,
): readonly string[] {
  const controls = noise.filter((control) => isOf(control, namedVariant));
  const details = controls.flatMap(({ strategy, ratios, tooNoisy }) =>
    Object.entries(ratios)
      .filter(([id]) => metrics.includes(id) && tooNoisy.includes(id))
      .map(
        ([, ratio]) =>
          `the ratio between two measurements of ${strategy} was ${spreadText(ratio, "ratio")} in “${namedVariant.label}”`,
      ),
  );
  // Two metrics can have the same values, such as acquisitions and new holders in a fair lock.
  return [...new Set(details)];
}

/** Only free locks have a count of warm-up cycles. A table with latency reuses the processes of the table on loopback. */
function coldIn(
  { results }: ScenarioResult,
  { namedVariant, strategyIds }: HeadlineRow,
): readonly string[] {
  if (namedVariant.scenario.id !== "uncontended" || namedVariant.latencyMs !== undefined) return [];
  const needed = warmCycleCountOf(namedVariant.variant.params["callers"] ?? 1);
  const cold = results
    .filter((result) => isOf(result, namedVariant) && strategyIds.includes(result.strategy))
    .map(({ strategy, details }) => ({ strategy, count: details?.warmUpCycles ?? 0 }))
    .filter(({ count }) => count < needed);
  const [coldest] = cold.toSorted((a, b) => a.count - b.count);
  if (coldest === undefined) return [];
  const [had, all] = [coldest.count, needed].map((count) => count.toLocaleString("en-US"));
  return [`${coldest.strategy} ran ${had} of ${all} warm-up cycles in “${namedVariant.label}”`];
}

function missingIn(
  { results, noise }: ScenarioResult,
  { namedVariant, strategyIds }: HeadlineRow,
): readonly string[] {
  if (!noise.some((control) => isOf(control, namedVariant))) {
    return [`no control was measured in “${namedVariant.label}”`];
  }
  const measured = results.filter((one) => isOf(one, namedVariant)).map(({ strategy }) => strategy);
  const missing = strategyIds.filter((id) => !measured.includes(id));
  return missing.length === 0
    ? []
    : [`no result for ${missing.join(", ")} in “${namedVariant.label}”`];
}
