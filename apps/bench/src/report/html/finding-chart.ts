import type { Markup } from "@holdfast/command-line/markup";
import { axisX, barX, ruleY, type TextOptions, text } from "@observablehq/plot";
import { libraryOf } from "../../harness/library.ts";
import { HEADLINE_PEERS } from "../sections/family.ts";
import { bestOfEach, type Finding, type RankedResult } from "../sections/findings.ts";
import { plotMarkup } from "./plot-markup.ts";

/** Labels above the bars. The units are pixels on a narrow screen. */
const NARROW = { width: 340, marginLeft: 4, marginRight: 24, rowHeight: 35, barTop: 19 };
/** Labels beside the bars, for wide pages. */
const WIDE = { width: 720, marginLeft: 172, marginRight: 184, rowHeight: 20, barTop: 3 };
const AXIS_HEIGHT = 34;

/** Draws a bar for each median, with a thin line for the range across rounds. `name` is the accessible label. */
export function findingChart(
  name: string,
  findings: readonly Finding[],
  layout: "narrow" | "wide" = "narrow",
): Markup {
  // With several backend groups, each group gets a heading.
  const groups = findings.length > 1 ? findings.map(({ group }) => group) : [];
  const lines = findings.flatMap(({ group, ranking }) => [
    ...(groups.includes(group) ? [group.id] : []),
    ...bestOfEach(ranking).map(({ strategy }) => strategy),
  ]);
  const bars = findings.flatMap(({ ranking }) =>
    bestOfEach(ranking).map((one) => ({ ...one, name: labelOf(one, ranking) })),
  );
  const isWide = layout === "wide";
  const { rowHeight, barTop, ...size } = isWide ? WIDE : NARROW;
  const above = { dy: (barTop - rowHeight) / 2 + 1 };
  const fontSize = 11.5;
  const label: TextOptions = {
    frameAnchor: "left",
    fontSize,
    fill: "var(--ink)",
    ...(isWide ? { textAnchor: "end", dx: -8 } : above),
  };
  const y = "strategy";
  return plotMarkup(name, {
    ...size,
    marginTop: AXIS_HEIGHT,
    marginBottom: 4,
    height: AXIS_HEIGHT + 4 + lines.length * rowHeight,
    x: { domain: [0, Math.max(...bars.map(({ spread }) => spread.max)) || 1], nice: true },
    y: { axis: null, domain: lines, padding: 0, round: false },
    marks: [
      axisX({
        ticks: 4,
        anchor: "top",
        tickFormat: (value: number) => value.toLocaleString("en-US"),
        label: axisOf(findings[0]),
        labelAnchor: "left",
        labelArrow: "none",
        fontSize: 11,
        fill: "var(--quiet)",
        stroke: "var(--quiet)",
      }),
      barX(bars, {
        x: ({ spread }: RankedResult) => spread.median,
        y,
        insetTop: barTop,
        insetBottom: 3,
        fill: ({ family }: RankedResult) => `var(--${family})`,
      }),
      ruleY(bars, {
        x1: ({ spread }: RankedResult) => spread.min,
        x2: ({ spread }: RankedResult) => spread.max,
        y,
        dy: (barTop - 3) / 2,
        stroke: "var(--ink)",
        strokeOpacity: 0.75,
      }),
      text(bars, { y, text: "name", ...label }),
      text(groups, { y: "id", text: "title", fontWeight: 700, ...label }),
      text(bars, {
        y,
        text: valueText,
        frameAnchor: "right",
        fontSize,
        fill: "var(--quiet)",
        ...(isWide ? { textAnchor: "start", dx: 8 } : { ...above, dx: size.marginRight }),
      }),
    ],
  });
}

function axisOf(finding: Finding | undefined): string {
  return finding === undefined
    ? ""
    : `${finding.unit}, ${finding.topic.better === "less" ? "lower" : "higher"} is better`;
}

/** Names libraries as the manual does. Holdfast's ids, such as `redlock-5` and `postgres`, resemble other packages. */
export function labelOf(
  { family, strategy }: RankedResult,
  group: readonly RankedResult[],
): string {
  if (family !== "own") {
    const { defaultId, title } = libraryOf(strategy);
    return HEADLINE_PEERS.includes(defaultId) ? title : strategy;
  }
  const isOnlyOwn = group.filter((one) => one.family === "own").length === 1;
  return isOnlyOwn ? "Holdfast" : `Holdfast (${strategy})`;
}

/** Formats a figure and its problem, if any. A lower bound (≥) already implies starvation. */
export function valueText({ figure, problem }: RankedResult): string {
  const isImplied = figure.startsWith("≥") && !/overlapped|failed/.test(problem);
  return problem === "" || isImplied ? figure : `${figure} · ${problem}`;
}
