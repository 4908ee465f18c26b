import { counted } from "@holdfast/command-line";
import { CHANGE_RULE } from "../../harness/figures/difference.ts";
import { formatNumber, spreadText } from "../../harness/figures/format-number.ts";
import { flatTitle, variantLabel } from "../../scenarios/plans/labels.ts";
import type { Change, Comparison } from "../../scenarios/run/scenario-result.ts";
import { metricOf } from "./metric-of.ts";
import type { Section, StyledText } from "./section.ts";

/** Lists the figures that changed between two runs, and the differences in their setup. */
export function comparisonSection(comparison: Comparison): Section {
  const { changes, comparedCount, unknownCount = 0, runs = [], differences } = comparison;
  const doubt = (text: string): StyledText => ({ text, tone: "doubt" });
  const count = `${changes.length} of ${comparedCount} ratios and counts changed beyond the noise.`;
  const advice = comparison.isCutShort ? "let both runs finish" : "raise --rounds";
  const unknown = `Too few rounds for a verdict on ${counted(unknownCount, "figure")}; ${advice}.`;
  const nothing =
    "Nothing could be compared: both runs need the same latency, ratios need two strategies, and counts need similar slice lengths.";
  const table = {
    name: "What changed",
    head: ["strategy", "metric", "before", "after", "×"],
    rows: changes.map(cellsOf),
    hasTextColumn: true,
  };
  return {
    title: "Scenarios compared",
    content: [
      ...runs,
      ...differences.map((text) => doubt(`Differs: ${text}`)),
      ...(changes.length === 0 ? [] : [table]),
      ...(comparedCount > 0 ? [count] : []),
      ...(unknownCount > 0 ? [doubt(unknown)] : []),
      ...(comparedCount + unknownCount === 0 ? [doubt(nothing)] : []),
      { text: CHANGE_RULE, tone: "quiet" },
      "Absolute times and rates are not compared, because they depend on the machine. A change that affects all strategies equally does not appear here.",
    ],
  };
}

function cellsOf(change: Change): readonly string[] {
  const { strategy, scenario, variant, metric, dividedBy, before, after } = change;
  const known = metricOf(scenario, metric);
  const kind = dividedBy === undefined ? (known?.kind ?? "count") : "ratio";
  return [
    dividedBy === undefined ? strategy : `${strategy} ÷ ${dividedBy}`,
    `${scenario} · ${variantLabel(variant, [strategy])} · ${flatTitle(known?.title ?? metric)}`,
    spreadText(before, kind),
    spreadText(after, kind),
    before.median === 0 ? "" : formatNumber(after.median / before.median, "ratio"),
  ];
}
