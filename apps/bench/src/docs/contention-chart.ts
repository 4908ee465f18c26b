import { html, Markup } from "@holdfast/command-line/markup";
import { findingChart, valueText } from "../page/finding-chart.ts";
import { contention } from "../publish/workloads.ts";
import { bestOfEach, findingsOf } from "../report/findings.ts";
import type { Report } from "../report/report.ts";
import { contentionTopic } from "../report/topics.ts";

/** A standalone SVG must define its own colours and background. */
const STYLE = `
.chart { --paper: #fff; --ink: #1b1f24; --quiet: #57606a; --line: #d5dae0; --own: #0b57d0; --peer: #b35900; background: var(--paper); }
@media (prefers-color-scheme: dark) { .chart { --paper: #14171c; --ink: #e6e9ee; --quiet: #a3acb8; --line: #39424e; --own: #7fb0ff; --peer: #f0a35e; } }
`;

/** Draws the hand-offs per second under contention, with the best configuration of each other library. */
export function contentionChart(report: Report): string {
  const findings = findingsOf(contentionTopic, report).filter(
    ({ variant }) => variant === contention.variant.title,
  );
  const values = findings
    .flatMap(({ candidates }) => bestOfEach(candidates))
    .map((one) => `${one.strategy} ${valueText(one)}`);
  const name = `Hand-offs per second with 64 callers competing for one lock. ${values.join(", ")}.`;
  const svg = findingChart(name, findings, "wide").toString();
  return `${svg.replace(">", `>${html`<style>${new Markup(STYLE)}</style>`}`)}\n`;
}
