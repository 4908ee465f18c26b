import type { NamedVariant } from "../scenarios/plans/named-variants.ts";
import type { ScenarioResult } from "../scenarios/run/scenario-result.ts";
import { HEADLINE_ROWS } from "./headline.ts";
import { noiseIn } from "./refusal.ts";

/** The parts of a report that its tables show. */
export type Figures = Pick<ScenarioResult, "results"> & Partial<Pick<ScenarioResult, "noise">>;

/** Marks the table of a variant that failed its noise check. */
export function withNoiseMark(table: string, report: Figures, namedVariant: NamedVariant): string {
  const failed = noiseOf(report, namedVariant);
  if (failed.length === 0) return table;
  return `${table}\n\n**Noisy.** This table failed its noise check: ${failed.join("; ")}.`;
}

/** Describes the controls of a variant that varied too much. */
export function noiseOf({ noise = [] }: Figures, { label }: NamedVariant): readonly string[] {
  const rows = HEADLINE_ROWS.filter(({ namedVariant }) => namedVariant.label === label);
  return rows.flatMap((row) => noiseIn({ noise }, row));
}
