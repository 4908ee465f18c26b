import type { Strategy } from "@holdfast/backends/bench/strategy";
import { isAt, type Outcome } from "../../harness/figures/outcome.ts";
import { spreadOf } from "../../harness/figures/spread.ts";
import type { PlanItem } from "../../harness/rounds/plan.ts";
import type { Scenario } from "../../harness/scenario.ts";
import { countGates, gates } from "./gates.ts";
import type { GateRow, Judgement } from "./judgement.ts";

/** These scenarios are published, so a gate run measures all selected strategies in them for comparison. */
const SHOWN: readonly string[] = ["uncontended", "contended", "handoff", "pause"];
/** The median of three rounds ignores one stray request. */
const COUNTS_ROUNDS_MAX = 3;

/** Returns the plan items that are needed to check the targets of these scenarios and strategies. */
export function gatePlanItems(
  scenarios: readonly Scenario[],
  strategies: readonly Strategy[],
  isCountsOnly = false,
): readonly PlanItem[] {
  const rows = isCountsOnly ? countGates : gates;
  return scenarios.flatMap((scenario) =>
    scenario.variants.flatMap((variant) => {
      const judged = strategies.filter(({ id: strategy }) =>
        rows.some((row) => isAt(row, { strategy, scenario: scenario.id, variant: variant.title })),
      );
      if (judged.length === 0) return [];
      if (isCountsOnly) {
        const roundsDefault = Math.min(COUNTS_ROUNDS_MAX, scenario.roundsDefault);
        return [{ scenario, variant: { ...variant, roundsDefault }, strategies: judged }];
      }
      return [{ scenario, variant, strategies: SHOWN.includes(scenario.id) ? strategies : judged }];
    }),
  );
}

/** Checks every target against the results of a run. */
export function judge(found: Outcome, rows: readonly GateRow[] = gates): readonly Judgement[] {
  return rows.map((row) => {
    const gap = found.notMeasured.find((key) => isAt(key, row));
    if (gap?.kind === "failed")
      return { row, verdict: "misses", why: `the measurement failed: ${gap.why}` };
    const values = found.results.find((key) => isAt(key, row))?.values[row.metric] ?? [];
    const known = values.filter((value) => value !== null);
    if (known.length === 0) {
      return { row, verdict: "not measured", why: gap?.why ?? "not selected for this run" };
    }
    const measured = spreadOf(known);
    return { row, verdict: isReached(row, measured) ? "holds" : "misses", measured };
  });
}

/** Checks the count targets of these strategies and scenarios. CI relies on it, so a target that was not measured is missed. */
export function judgeCounts(
  found: Outcome,
  selected: Readonly<Record<"strategies" | "scenarios", readonly { readonly id: string }[]>>,
): readonly Judgement[] {
  const rows = countGates.filter(
    ({ strategy, scenario }) =>
      selected.strategies.some(({ id }) => id === strategy) &&
      selected.scenarios.some(({ id }) => id === scenario),
  );
  return judge(found, rows).map((each) =>
    each.verdict === "not measured" ? { ...each, verdict: "misses" } : each,
  );
}

/** An exact target must hold in every round. Other targets apply to the median. */
function isReached(
  { comparison, must }: GateRow,
  { median, min, max }: ReturnType<typeof spreadOf>,
): boolean {
  if (comparison === "exactly") return min === must && max === must;
  return comparison === "at most" ? median <= must : median >= must;
}
