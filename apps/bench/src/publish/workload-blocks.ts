import { longestText } from "../report/sections/workload-section.ts";
import { counted, markdownTable } from "@holdfast/command-line";
import { formatNumber } from "../harness/figures/format-number.ts";
import { libraryOf, tunedIdOf } from "../harness/library.ts";
import { repeatCommand } from "../report/sections/repeat-command.ts";
import { loadText } from "../report/sections/workload-section.ts";
import { waitText } from "../workload/conclusion.ts";
import type { WaitMs, Waits, WorkloadResult, WorkloadRow } from "../workload/workload-result.ts";
import type { Blocks } from "./generated-blocks.ts";
import { dateText, setupText } from "./source-text.ts";

/** The row that the README shows, with the other libraries on its server. */
const HEADLINE_GROUP = "redis";
const NONE = "–";

/** Throws unless the result can be published. Another library's failures are a finding, not a flaw. */
export function checkPublishable(result: WorkloadResult, file: string): void {
  const { complete, cleanup, latency, rows, notMeasured } = result;
  const flaws = [
    ...(complete ? [] : ["the run was interrupted"]),
    ...((cleanup ?? latency) ? ["the run used --url, --config or --latency"] : []),
    ...(new Set(headlineRows(result).map(({ isPeer }) => isPeer)).size === 2
      ? []
      : ["it lacks Holdfast or the other libraries on Redis"]),
    ...notMeasured.map(({ id }) => `${id} was not measured`),
    ...rows.flatMap(({ id, inconclusive }) =>
      inconclusive ? `${id} is inconclusive (${inconclusive})` : [],
    ),
    ...rows.flatMap(({ id, isPeer, overlaps }) =>
      overlaps > 0 && !isPeer ? `${id} has overlaps` : [],
    ),
  ];
  if (flaws.length === 0) return;
  throw new Error(
    `${file} cannot be published: ${flaws.join("; ")}. Restore the file with git, or repeat --workload --peers on an idle machine.`,
  );
}

/** The blocks of the README and the benchmarks page. `file` is the path of the result. */
export function workloadBlocks(result: WorkloadResult, file: string): Blocks {
  const load = loadText(result.settings).replace(". ", ".\n");
  return {
    workloadHeadline: [`${load} ${dateText(result)}`, headlineTable(result)].join("\n\n"),
    workloadBackends: [load, backendTable(result), sourceText(result, file)].join("\n\n"),
  };
}

export function headlineRows({ rows }: WorkloadResult): readonly WorkloadRow[] {
  return rows.filter(({ group }) => group === HEADLINE_GROUP);
}

/** Names a row after its npm package. */
export function titleOf({ id, isPeer, group }: WorkloadRow): string {
  return isPeer ? libraryOf(id, group).title.replace(/\w+_\w+/, "`$&`") : "Holdfast";
}

function headlineTable(result: WorkloadResult): string {
  const rows = headlineRows(result);
  const libraries = rows
    .filter(({ id }) => !libraryOf(id).isTuned)
    .map((row) => [
      titleOf(row),
      ...headlineCells(row),
      ...headlineCells(rows.find(({ id }) => id === tunedIdOf(row.id))),
    ]);
  return markdownTable(
    ["Wait on one Redis server", "Median", "p99", "Median, tuned", "p99, tuned"],
    [["An ideal lock", ...waitCells(result.ideal), NONE, NONE], ...libraries],
  );
}

/** The README has no columns for faults, so they accompany the p99. */
function headlineCells(row: WorkloadRow | undefined): readonly string[] {
  if (row === undefined) return [NONE, NONE];
  const { p50Ms, p99Ms, failures, requests, overlaps } = row;
  const tail = [
    ...(p99Ms === null ? [] : [waitText(p99Ms)]),
    ...(failures > 0 ? [`${Number(((100 * failures) / requests).toPrecision(2))}% failed`] : []),
    ...(overlaps > 0 ? [counted(overlaps, "overlap")] : []),
  ];
  return [waitText(p50Ms), tail.join(", ")];
}

function backendTable({ rows, ideal }: WorkloadResult): string {
  const cells = rows.map((row) => [
    row.group,
    titleOf(row),
    ...waitCells(row),
    longestText(row),
    rangeText(row.roundP99Ms),
    row.p99Ms !== null && ideal?.p99Ms ? formatNumber(row.p99Ms / ideal.p99Ms, "ratio") : NONE,
    formatNumber(row.failures, "count"),
    formatNumber(row.overlaps, "count"),
  ]);
  return markdownTable(
    [
      "Backend",
      "Library",
      "Median",
      "p99",
      "Longest",
      "p99 of a round",
      "p99 ÷ ideal",
      "Failed",
      "Overlaps",
    ],
    [
      [
        NONE,
        "An ideal lock",
        ...waitCells(ideal),
        ideal ? longestText(ideal) : NONE,
        NONE,
        NONE,
        NONE,
        NONE,
      ],
      ...cells,
    ],
  );
}

function waitCells(waits: Waits | undefined): readonly string[] {
  return waits === undefined ? [NONE, NONE] : [waitText(waits.p50Ms), waitText(waits.p99Ms)];
}

function rangeText(waitsMs: readonly WaitMs[]): string {
  const sorted = waitsMs.toSorted((a, b) => (a ?? Number.MAX_VALUE) - (b ?? Number.MAX_VALUE));
  return [...new Set([sorted[0] ?? null, sorted.at(-1) ?? null].map(waitText))].join(" to ");
}

function sourceText(result: WorkloadResult, file: string): string {
  const { rows, rounds, seconds, waitMsMax } = result;
  return [
    `Each row got the same ${counted(rows[0]?.requests ?? 0, "request")}, in ${counted(rounds, "interleaved round")} of ${seconds} s.`,
    `A request failed if its library gave up, or after a wait of ${waitMsMax / 1_000} s.`,
    dateText(result),
    setupText(result),
    `The full results are in \`${file}\`. To repeat: \`${repeatCommand(result)}\``,
  ].join("\n");
}
