import { formatNumber, rangeText } from "../../harness/figures/format-number.ts";
import {
  type Comparison,
  hasGateFailed,
  isNothingMeasured,
  type Judgement,
  type Verdict,
} from "../../scenarios/gates/judgement.ts";
import { metricOf } from "./metric-of.ts";
import type { Section, StyledText, Tone } from "./section.ts";

const TONES: Readonly<Record<Verdict, Tone>> = {
  holds: "holds",
  misses: "misses",
  "too noisy": "doubt",
  "not measured": "quiet",
};
/** Display labels for the verdicts that results store. */
const LABELS: Readonly<Record<string, string>> = { holds: "met", misses: "missed" };
const SIGNS: Readonly<Record<Comparison, string>> = {
  "at most": "≤",
  "at least": "≥",
  exactly: "=",
};

/** Lists the measured targets with their verdicts, the reasons for unmeasured targets, and the totals. */
export function targetSection(judgements: readonly Judgement[]): Section {
  const counts = Object.keys(TONES).flatMap((verdict) => {
    const count = judgements.filter((judgement) => judgement.verdict === verdict).length;
    return count === 0 ? [] : [`${count} ${LABELS[verdict] ?? verdict}`];
  });
  const rows = judgements.flatMap((judgement) => rowOf(judgement));
  const table = {
    name: "Targets",
    head: ["id", "metric", "median", "range", "target", "result"],
    rows,
    hasTextColumn: true,
  };
  const reasons = [...Map.groupBy(judgements, ({ why }) => why)].flatMap<StyledText>(
    ([why, same]) =>
      why ? { text: `${same.map(({ row }) => row.id).join(", ")}: ${why}`, tone: "quiet" } : [],
  );
  return {
    title: "Performance targets",
    content: [
      ...(rows.length === 0 ? [] : [table]),
      ...reasons,
      `${counts.join(" · ")}. ${endOf(judgements)}`,
    ],
  };
}

function rowOf({ row, verdict, measured, divisor }: Judgement) {
  if (measured === undefined) return [];
  const { id, scenario, metric, dividedBy, text, comparison, must } = row;
  const kind = dividedBy === undefined ? (metricOf(scenario, metric)?.kind ?? "count") : "ratio";
  return [
    [
      id,
      divisor === undefined ? text : `${text} (${divisor})`,
      formatNumber(measured.median, kind),
      rangeText(measured, kind),
      `${SIGNS[comparison]} ${formatNumber(must, kind)}`,
      { text: LABELS[verdict] ?? verdict, tone: TONES[verdict] },
    ],
  ];
}

function endOf(judgements: readonly Judgement[]): string {
  if (isNothingMeasured(judgements)) return "Nothing was measured, so the gate failed.";
  return hasGateFailed(judgements) ? "The gate failed." : "The gate passed.";
}
