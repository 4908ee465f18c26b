import { html, Markup } from "@holdfast/command-line/markup";
import { backendChart, CHART_WIDTH, chartHeight } from "../report/html/backend-chart.ts";
import { findingChart, labelOf, valueText } from "../report/html/finding-chart.ts";
import { figureText } from "../report/sections/figure-text.ts";
import { bestOfEach, findingsOf } from "../report/sections/findings.ts";
import type { SideBySide } from "../report/sections/side-by-side.ts";
import { contentionTopic } from "../report/sections/topics.ts";
import { contention } from "../scenarios/plans/named-variants.ts";
import type { ScenarioResult } from "../scenarios/run/scenario-result.ts";
import type { WorkloadResult } from "../workload/workload-result.ts";
import { HEADLINE } from "./headline.ts";
import { p99Chart } from "./p99-chart.ts";

/** A standalone SVG must define its own colours and background. */
const STYLE = html`<style>${new Markup(`
.chart { --paper: #fff; --ink: #1b1f24; --quiet: #57606a; --line: #d5dae0; --own: #0b57d0; --peer: #b35900; --delayed: #116329; background: var(--paper); }
@media (prefers-color-scheme: dark) { .chart { --paper: #14171c; --ink: #e6e9ee; --quiet: #a3acb8; --line: #39424e; --own: #7fb0ff; --peer: #f0a35e; --delayed: #6fcf8a; } }
`)}</style>`;
const COLUMN_COUNT = 2;
const PANEL_MARGIN = 14;
const CAPTION_HEIGHT = 46;
const TITLE = "Holdfast on each backend";
const TITLE_HEIGHT = 34;

/** Draws the contended lock on one Redis server, with the best configuration of each other library. */
export function contentionChart(report: ScenarioResult): string {
  const finding = findingsOf(contentionTopic, report).find(
    ({ variant, ranking }) =>
      variant === contention.variant.title && ranking.some(({ strategy }) => strategy === HEADLINE),
  );
  if (finding === undefined) throw new Error(`the result has no ${contention.label} on Redis`);
  const ranking = bestOfEach(finding.ranking).map((one) => ({
    ...one,
    figure: figureText(one.result, "switchesPerSecond"),
  }));
  const values = ranking.map((one) => `${labelOf(one, ranking)} ${valueText(one)}`);
  const name = `New holders per second with 64 callers competing for one lock on Redis. ${values.join(", ")}.`;
  const svg = findingChart(name, [{ ...finding, ranking }], "wide").toString();
  return `${svg.replace(">", `>${STYLE}`)}\n`;
}

/** Draws the workload on one Redis server, with both settings of each other library. */
export function workloadChart(result: WorkloadResult): string {
  return `${p99Chart(result).toString().replace(">", `>${STYLE}`)}\n`;
}

/** Arranges the charts of the backend comparison in one image. */
export function backendsChart({ panels, labels }: SideBySide): string {
  const cellWidth = CHART_WIDTH + 2 * PANEL_MARGIN;
  const cellHeight = CAPTION_HEIGHT + Math.max(...panels.map(chartHeight)) + PANEL_MARGIN;
  const width = COLUMN_COUNT * cellWidth;
  const height = TITLE_HEIGHT + Math.ceil(panels.length / COLUMN_COUNT) * cellHeight;
  const cells = panels.map((panel, index) => {
    const x = (index % COLUMN_COUNT) * cellWidth + PANEL_MARGIN;
    const y = TITLE_HEIGHT + Math.floor(index / COLUMN_COUNT) * cellHeight;
    return html`<g transform="translate(${x},${y})">
<text y="24" font-size="14" font-weight="700" fill="var(--ink)">${panel.title}</text>
<text y="40" font-size="11" fill="var(--quiet)">${panel.about}</text>
<g transform="translate(0,${CAPTION_HEIGHT})">${backendChart(panel, labels)}</g></g>`;
  });
  const heading = html`<text x="${PANEL_MARGIN}" y="28" font-size="18" font-weight="700" fill="var(--ink)">${TITLE}</text>`;
  return `${html`<svg xmlns="http://www.w3.org/2000/svg" class="chart" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="system-ui, sans-serif"><title>${TITLE}</title>${STYLE}${heading}${cells}</svg>`}\n`;
}
