import { html, Markup } from "@holdfast/command-line/markup";
import { answerChart, valueText } from "../page/answer-chart.ts";
import { contention } from "../publish/workloads.ts";
import { answersOf, bestOfEach } from "../report/answers.ts";
import { crowdQuestion } from "../report/questions.ts";
import type { Report } from "../report/report.ts";

/** For a picture outside of a page: it brings its colours, and a ground to stand on. */
const STYLE = `
.chart { --paper: #fff; --ink: #1b1f24; --quiet: #57606a; --line: #d5dae0; --own: #0b57d0; --peer: #b35900; background: var(--paper); }
@media (prefers-color-scheme: dark) { .chart { --paper: #14171c; --ink: #e6e9ee; --quiet: #a3acb8; --line: #39424e; --own: #7fb0ff; --peer: #f0a35e; } }
`;

/** How often a lock that everybody wants passes on: of every other library its best way on the same servers. */
export function crowdChart(report: Report): string {
  const answers = answersOf(crowdQuestion, report).filter(
    ({ variant }) => variant === contention.variant.title,
  );
  const values = answers
    .flatMap(({ candidates }) => bestOfEach(candidates))
    .map((one) => `${one.strategy} ${valueText(one)}`);
  const name = `Hand-offs per second with 64 callers competing for one lock. ${values.join(", ")}.`;
  const svg = answerChart(name, answers, "wide").toString();
  return `${svg.replace(">", `>${html`<style>${new Markup(STYLE)}</style>`}`)}\n`;
}
