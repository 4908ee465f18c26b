import { drawnTable } from "@holdfast/command-line/drawn-table";
import { textReport } from "@holdfast/history";
import colors from "picocolors";
import type { Problem } from "../run/problem.ts";
import type { RunResult } from "../run/run-result.ts";
import { countsBy } from "./counts-by.ts";
import { faultRows } from "./fault-rows.ts";
import { repeatCommand } from "./repeat-command.ts";
import { ruleText } from "./rule-text.ts";
import { figuresOf, headline } from "./run-text.ts";

/** Further problems are only counted. */
const SHOWN_PER_RULE_MAX = 2;

/** Formats the result of a run for a terminal. */
export function summaryText(result: RunResult): string {
  const { leftOut, undecided, historyFolder } = result;
  const parts = [
    colors.bold(headline(result)),
    faultTable(result),
    figuresOf(result)
      .map(([label, figure]) => `${label}: ${figure}`)
      .join("\n"),
    ...leftOut.map(({ id, why }) => `skipped ${id}: ${why}`),
    ...(undecided.length === 0
      ? []
      : [`the linearizability check was inconclusive for: ${undecided.join(", ")}`]),
    verdictText(result),
    ...(historyFolder === undefined ? [] : [`The history is in ${historyFolder}`]),
    `To repeat these faults: ${repeatCommand(result)}`,
  ];
  return `${parts.join("\n")}\n`;
}

function faultTable({ faults }: RunResult): string {
  const rows = faultRows(faults);
  return drawnTable(
    ["fault", "count", "seconds"],
    rows.map(({ id, count, seconds }) => [id, String(count), seconds.toFixed(1)]),
  );
}

function verdictText({ problems, brokenOff }: RunResult): string {
  const broken =
    brokenOff === undefined ? [] : [colors.yellow(`The run was aborted: ${brokenOff}`)];
  if (problems.length === 0) return [...broken, colors.green("No violations found.")].join("\n");
  const rules = Object.keys(countsBy(problems, ({ rule }) => rule));
  const found = rules.flatMap((rule) => [
    colors.red(ruleText(rule, problems)),
    ...problems
      .filter((problem) => problem.rule === rule)
      .slice(0, SHOWN_PER_RULE_MAX)
      .map(problemText),
  ]);
  return [...broken, ...found].join("\n");
}

function problemText({ rule, name, message, events }: Problem): string {
  if (events.length === 0) return `  ${message}`;
  return textReport([{ checker: rule, name, message, events }]);
}
