import { libraryOf } from "../harness/library.ts";
import { HEADLINE_PEERS } from "../report/sections/family.ts";
import { figureText } from "../report/sections/figure-text.ts";
import { isOf, type NamedVariant } from "../scenarios/plans/named-variants.ts";
import type { ScenarioResult } from "../scenarios/run/scenario-result.ts";
import { tableText } from "./figure-tables.ts";
import { HEADLINE_ROWS } from "./headline.ts";
import { noiseIn } from "./refusal.ts";

/** The parts of a report that its tables show. */
export type Figures = Pick<ScenarioResult, "results"> & Partial<Pick<ScenarioResult, "noise">>;

/** The README's table: Holdfast beside the same libraries, in the rows that passed the noise check. */
export function headlineTable({ results, noise = [] }: Figures): string {
  const passed = HEADLINE_ROWS.filter((row) => noiseIn({ noise }, row).length === 0);
  const rows = passed.flatMap(({ title, namedVariant, metrics: [shown], strategyIds }) => {
    const columns = strategyIds.map((id) =>
      results.find((one) => isOf(one, namedVariant) && one.strategy === id),
    );
    const measured = columns.filter((result) => result !== undefined);
    if (measured.length === 0) return [];
    return [[title, ...columns.map((result) => figureText(result, shown, measured))]];
  });
  const libraries = HEADLINE_PEERS.map((id) => libraryOf(id).title);
  return tableText(["On one Redis server", "Holdfast", ...libraries], rows);
}

/** Marks the table of a variant whose row the README omits because of noise. */
export function withNoiseMark(
  table: string,
  { noise = [] }: Figures,
  { label }: NamedVariant,
): string {
  const rows = HEADLINE_ROWS.filter(({ namedVariant }) => namedVariant.label === label);
  const failed = rows.flatMap((row) => noiseIn({ noise }, row));
  if (failed.length === 0) return table;
  return `${table}\n\n**Noisy.** This table failed its noise check: ${failed.join("; ")}.`;
}
