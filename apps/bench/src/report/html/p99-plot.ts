import type { Markup } from "@holdfast/command-line/markup";
import { axisX, type Markish, rect, ruleX, ruleY, text } from "@observablehq/plot";
import { waitText } from "../../workload/conclusion.ts";
import type { WorkloadResult } from "../../workload/workload-result.ts";
import type { P99Bar } from "./p99-bars.ts";
import { plotMarkup } from "./plot-markup.ts";
import { shortened } from "./shortened.ts";
import { timeText } from "./wait-plot.ts";

/** The label and the figure are beside the bar or above it. The units are pixels, and characters for `textLengthMax`. */
const LAYOUTS = {
  wide: {
    frame: { width: 1_080, marginLeft: 250, marginRight: 250 },
    rowHeight: 32,
    tickCount: 6,
    textLengthMax: 66,
    label: { fontSize: 14, textAnchor: "end", dx: -12 },
    figure: { fontSize: 14, textAnchor: "start", dx: 12 },
  },
  narrow: {
    frame: { width: 340, marginLeft: 6, marginRight: 6 },
    rowHeight: 46,
    tickCount: 4,
    textLengthMax: 48,
    label: { fontSize: 12, dy: -21 },
    figure: { fontSize: 12, dy: -21 },
  },
} as const;
const LABEL_LENGTH_MAX = 30;
const HALF_BAR = 9;
const MARGIN_TOP = 20;
/** The labels are at opposite ends of their lines, because the target can be close to the ideal lock. */
const IDEAL = { stroke: "var(--ink)", strokeDasharray: "3 3", place: "top" } as const;
const TARGET = { stroke: "var(--bad)", strokeDasharray: "none", place: "bottom" } as const;
const HEADROOM = 1.05;
/** Only a reliable p99 gets a solid bar. */
const HOLLOW = { fillOpacity: 0.1, strokeDasharray: "4 3" };
const STYLES = {
  measured: { ink: "var(--ink)", fill: "var(--own)", fillOpacity: 0.65 },
  missed: { ink: "var(--bad)", fill: "var(--raw)", fillOpacity: 0.55 },
  inconclusive: { ink: "var(--doubt)", fill: "var(--doubt)", stroke: "var(--doubt)", ...HOLLOW },
  failed: { ink: "var(--bad)", fill: "var(--bad)", stroke: "var(--bad)", ...HOLLOW },
};

type Layout = keyof typeof LAYOUTS;

/** A vertical line to compare the bars with. */
interface Reference {
  readonly label: string;
  readonly ms: number;
  readonly stroke: string;
  readonly strokeDasharray: string;
  readonly place: "top" | "bottom";
}

/** Draws the bars, with the range of their rounds and lines for the ideal lock and the target. */
export function p99Plot(result: WorkloadResult, bars: readonly P99Bar[], layout: Layout): Markup {
  const { frame, rowHeight, tickCount } = LAYOUTS[layout];
  const references = referencesOf(result);
  const timesMs = [
    ...references.map(({ ms }) => ms),
    ...bars.flatMap(({ p99Ms, roundsMs }) => [p99Ms, ...roundsMs]),
  ];
  const axisMs = HEADROOM * Math.max(1, ...timesMs.filter(Number.isFinite));
  const marginBottom = result.settings.p99Ms === undefined ? 24 : 44;
  const rows = bars.map((bar, index) => ({ ...bar, y: MARGIN_TOP + (index + 1) * rowHeight - 14 }));
  const labels = bars.map(({ label }) => label);
  const figures = [
    ...bars.map(({ label, figure }) => `${label}: ${figure}`),
    ...references.map(({ label }) => label),
  ];
  return plotMarkup(`p99 wait. ${figures.join("; ")}.`, {
    ...frame,
    className: layout,
    height: MARGIN_TOP + bars.length * rowHeight + marginBottom,
    marginTop: MARGIN_TOP,
    marginBottom,
    x: { domain: [0, axisMs] },
    y: { type: "identity", axis: null },
    marks: [
      axisX({
        ticks: tickCount,
        // The edge of the narrow chart would cut off a label at the end of the axis.
        tickFormat: (ms: number) => (ms * HEADROOM <= axisMs ? timeText(ms) : ""),
        label: null,
        fontSize: 12,
        color: "var(--quiet)",
      }),
      ...rows.map((row) => barMarks(row, axisMs)),
      ...references.map((one) => referenceMarks(one, axisMs)),
      ...rows.map((row) => textMarks(row, layout, labels)),
    ],
  });
}

function referencesOf({ ideal, settings }: WorkloadResult): readonly Reference[] {
  return [
    { name: "ideal lock", ms: ideal?.p99Ms, ...IDEAL },
    { name: "target", ms: settings.p99Ms, ...TARGET },
  ].flatMap(({ name, ms, ...style }) =>
    typeof ms === "number" ? { label: `${name} ${waitText(ms)}`, ms, ...style } : [],
  );
}

function referenceMarks({ label, ms, place, ...style }: Reference, axisMs: number): Markish {
  return [
    ruleX([ms], { ...style, strokeWidth: 1.5 }),
    text([label], {
      x: ms,
      frameAnchor: place,
      textAnchor: anchorAt(ms / axisMs),
      dy: place === "top" ? -16 : 38,
      fontSize: 13,
      fill: style.stroke,
    }),
  ];
}

/** Centres a label on its line, unless the chart's edge would cut it off. */
function anchorAt(axisShare: number): "start" | "middle" | "end" {
  if (axisShare < 0.2) return "start";
  return axisShare > 0.8 ? "end" : "middle";
}

type Row = P99Bar & { readonly y: number };

/** The bar of a failed row spans the axis, because its p99 counts as infinite. */
function barMarks({ state, p99Ms, roundsMs, y }: Row, axisMs: number): Markish {
  const { ink, ...style } = STYLES[state];
  const box = { x1: 0, x2: Math.min(p99Ms, axisMs), y1: y - HALF_BAR, y2: y + HALF_BAR };
  const bar = rect([y], { ...box, ...style, className: "bar" });
  if (roundsMs.length === 0) return bar;
  const x1 = Math.min(axisMs, ...roundsMs);
  const x2 = Math.min(axisMs, Math.max(...roundsMs));
  const stroke = state === "inconclusive" ? ink : "var(--ink)";
  return [
    bar,
    ruleY([y], { x1, x2, stroke, className: "rounds" }),
    ruleX([x1, x2], { y1: y - 4, y2: y + 4, stroke }),
  ];
}

function textMarks(
  { label, figure, state, y }: Row,
  layout: Layout,
  labels: readonly string[],
): Markish {
  const places = LAYOUTS[layout];
  const lengthMax = Math.min(LABEL_LENGTH_MAX, places.textLengthMax - figure.length);
  // The outline hides a reference line behind the text.
  const shared = { y, stroke: "var(--paper)", strokeWidth: 8 };
  return [
    text([shortened(label, lengthMax, labels)], {
      ...shared,
      ...places.label,
      frameAnchor: "left",
      fill: "var(--ink)",
      className: "label",
    }),
    text([figure], { ...shared, ...places.figure, frameAnchor: "right", fill: STYLES[state].ink }),
  ];
}
