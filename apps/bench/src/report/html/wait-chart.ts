import { html, type Markup } from "@holdfast/command-line/markup";
import { waitText } from "../../workload/conclusion.ts";
import type { WaitMs, WorkloadResult, WorkloadRow } from "../../workload/workload-result.ts";
import { shortened } from "./shortened.ts";
import { type WaitLine, waitLines } from "./wait-lines.ts";
import { IDEAL_FILL, waitPlot } from "./wait-plot.ts";

/** The legend is below the plot or beside it. The units are pixels. */
const LAYOUTS = {
  narrow: { plot: { width: 340, height: 250 }, legend: { x: 4, y: 264, width: 332 } },
  wide: { plot: { width: 540, height: 330 }, legend: { x: 556, y: 32, width: 290 } },
};
const ENTRY_HEIGHT = 19;
const MARGIN = 4;
const LABEL_LENGTH_MAX = 32;

interface LegendEntry {
  readonly label: string;
  readonly p99Ms: WaitMs;
  readonly swatch: Markup;
  readonly figure: string;
  readonly colour: "ink" | "doubt" | "bad";
}

interface ChartOptions {
  readonly rows: readonly WorkloadRow[];
  readonly layout: keyof typeof LAYOUTS;
  readonly labelOf: (row: WorkloadRow) => string;
}

/** Draws the rows' waits by percentile as one SVG image. The legend has the order of the lines at p99. */
export function waitChart(result: WorkloadResult, { rows, layout, labelOf }: ChartOptions): Markup {
  const { plot, legend } = LAYOUTS[layout];
  const lines = waitLines(rows);
  const { p99Ms: targetMs } = result.settings;
  const entries = [
    ...(targetMs === undefined ? [] : [targetEntry(targetMs)]),
    ...lines.map((line) => lineEntry(line, labelOf(line.row))),
    ...(result.ideal ? [idealEntry(result.ideal.p99Ms)] : []),
  ].toSorted((a, b) => (b.p99Ms ?? Number.MAX_VALUE) - (a.p99Ms ?? Number.MAX_VALUE));
  const width = legend.x + legend.width + 2 * MARGIN;
  const height = Math.max(plot.height, legend.y + entries.length * ENTRY_HEIGHT) + 3 * MARGIN;
  const labels = entries.map(({ label }) => label);
  const figures = entries.map((entry) => `${entry.label} ${entry.figure}`);
  return html`<svg xmlns="http://www.w3.org/2000/svg" class="chart ${layout}" width="${width}" height="${height}" viewBox="-${MARGIN} -${MARGIN} ${width} ${height}" font-family="system-ui, sans-serif" role="img" aria-label="Wait by percentile. At p99: ${figures.join(", ")}.">
<g aria-hidden="true">${waitPlot(result, lines, plot)}</g>
<g transform="translate(${legend.x},${legend.y})" font-size="12" fill="var(--ink)"><text x="${legend.width}" text-anchor="end" fill="var(--quiet)">p99</text>${entries.map(
    (entry, index) => html`
<g transform="translate(0,${(index + 1) * ENTRY_HEIGHT})">${entry.swatch}<text x="32">${shortened(entry.label, LABEL_LENGTH_MAX, labels)}</text><text x="${legend.width}" text-anchor="end" fill="var(--${entry.colour})">${entry.figure}</text></g>`,
  )}</g></svg>`;
}

function lineEntry(
  { row, stroke, strokeWidth, strokeDasharray }: WaitLine,
  label: string,
): LegendEntry {
  return {
    label,
    p99Ms: row.p99Ms,
    swatch: html`<path d="M1,-4h24" stroke="${stroke}" stroke-width="${strokeWidth}" stroke-dasharray="${strokeDasharray}" stroke-linecap="round"/>`,
    ...figureOf(row),
  };
}

function targetEntry(p99Ms: number): LegendEntry {
  const swatch = html`<path d="M0,-4h26" stroke="var(--bad)" stroke-dasharray="3 3"/><path d="M9,-4l4,-4l4,4l-4,4z" fill="var(--bad)"/>`;
  return { label: "target", p99Ms, swatch, figure: waitText(p99Ms), colour: "bad" };
}

function idealEntry(p99Ms: WaitMs): LegendEntry {
  const { fill, fillOpacity } = IDEAL_FILL;
  const swatch = html`<rect y="-10" width="26" height="12" fill="${fill}" fill-opacity="${fillOpacity}"/>`;
  return { label: "ideal lock", p99Ms, swatch, figure: waitText(p99Ms), colour: "ink" };
}

function figureOf({
  overlaps,
  inconclusive,
  p99Ms,
}: WorkloadRow): Pick<LegendEntry, "figure" | "colour"> {
  // A lock that does not exclude would otherwise look like the fastest.
  if (overlaps > 0) return { figure: "overlaps", colour: "bad" };
  if (inconclusive) return { figure: `? ${waitText(p99Ms)}`, colour: "doubt" };
  return { figure: waitText(p99Ms), colour: p99Ms === null ? "bad" : "ink" };
}
