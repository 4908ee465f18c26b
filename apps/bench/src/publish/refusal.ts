import { spreadText } from "../harness/figures/format-number.ts";
import { isOf } from "../scenarios/plans/named-variants.ts";
import type { Report } from "../scenarios/run/scenario-result.ts";
import { warmCycleCountOf } from "../scenarios/shared/warm-up.ts";
import { HEADLINE_ROWS, type HeadlineRow } from "./headline.ts";

/** Two equal libraries have the same winner in all of seven rounds once in 64 comparisons. */
export const ROUNDS_MIN = 7;
const NODE_MAJOR_MIN = 24;
const NOISY = "failed its noise check";

/** A reason not to publish a run. */
export interface Flaw {
  /** Completes "This run …". */
  readonly summary: string;
  readonly detail: string;
}

/** Returns the reasons not to publish a run, the most serious first. */
export function flawsOf(report: Report): readonly Flaw[] {
  const { complete, results, versions } = report;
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
  return [
    ...Object.entries(details).flatMap(([summary, found]) =>
      found.length === 0 ? [] : [{ summary, detail: found.join("; ") }],
    ),
    ...nodeFlaws(versions["node"] ?? "unknown"),
  ];
}

/** True if noise is the only reason why the run was refused. Its other rows can still be published. */
export function isOnlyNoisy(report: Report): boolean {
  return report.refused?.length === 1 && flawsOf(report)[0]?.summary === NOISY;
}

/** The flaw of a run on this version of Node.js, if any. */
export function nodeFlaws(version: string): readonly Flaw[] {
  if (Number.parseInt(version, 10) >= NODE_MAJOR_MIN) return [];
  return [
    {
      summary: `used Node.js ${version}`,
      detail: `publishing needs Node.js ${NODE_MAJOR_MIN} or later`,
    },
  ];
}

export function flawText({ summary, detail }: Flaw): string {
  return `This run ${summary}: ${detail}.`;
}

/** Only the metrics of the row count, because a tail latency varies even on an idle machine. */
export function noiseIn(
  { noise }: Pick<Report, "noise">,
  { workload, metrics }: HeadlineRow,
): readonly string[] {
  const controls = noise.filter((control) => isOf(control, workload));
  return controls.flatMap(({ strategy, ratios, tooNoisy }) =>
    Object.entries(ratios)
      .filter(([id]) => metrics.includes(id) && tooNoisy.includes(id))
      .map(
        ([, ratio]) =>
          `the ratio between two measurements of ${strategy} was ${spreadText(ratio, "ratio")} in “${workload.label}”`,
      ),
  );
}

/** Only free locks have a count of warm-up cycles. A table with latency reuses the processes of the table on loopback. */
function coldIn({ results }: Report, { workload, strategyIds }: HeadlineRow): readonly string[] {
  if (workload.scenario.id !== "uncontended" || workload.latencyMs !== undefined) return [];
  const needed = warmCycleCountOf(workload.variant.params["callers"] ?? 1);
  const cold = results
    .filter((result) => isOf(result, workload) && strategyIds.includes(result.strategy))
    .map(({ strategy, details }) => ({ strategy, count: details?.warmUpCycles ?? 0 }))
    .filter(({ count }) => count < needed);
  const [coldest] = cold.toSorted((a, b) => a.count - b.count);
  if (coldest === undefined) return [];
  const [had, all] = [coldest.count, needed].map((count) => count.toLocaleString("en-US"));
  return [`${coldest.strategy} ran ${had} of ${all} warm-up cycles in “${workload.label}”`];
}

function missingIn(
  { results, noise }: Report,
  { workload, strategyIds }: HeadlineRow,
): readonly string[] {
  if (!noise.some((control) => isOf(control, workload))) {
    return [`no control was measured in “${workload.label}”`];
  }
  const measured = results.filter((one) => isOf(one, workload)).map(({ strategy }) => strategy);
  const missing = strategyIds.filter((id) => !measured.includes(id));
  return missing.length === 0 ? [] : [`no result for ${missing.join(", ")} in “${workload.label}”`];
}
