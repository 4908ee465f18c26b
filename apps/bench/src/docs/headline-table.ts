import { roundRatio } from "../method/difference.ts";
import type { Result } from "../method/outcome.ts";
import { HEADLINE_PEERS, HEADLINE_ROWS, type HeadlineRow } from "../publish/headline.ts";
import { noiseIn } from "../publish/refusal.ts";
import { isOf } from "../publish/workloads.ts";
import { figureText, ratioFigureText } from "../report/figure-text.ts";
import type { Report } from "../report/report.ts";
import { tableText } from "./figure-tables.ts";

/** The parts of a report that its tables show. */
export type Figures = Pick<Report, "results"> & Partial<Pick<Report, "noise">>;

/** The results of one row, in the order of its columns. */
type Columns = readonly (Result | undefined)[];

const NOISE_NOTE =
  "The machine was too noisy to time some workloads, so the table gives their CPU ratios (client and server) and request counts.";

/** The README's table: Holdfast beside the same libraries in every row, on one Redis server. */
export function headlineTable({ results, noise = [] }: Figures): string {
  const noisy = HEADLINE_ROWS.filter((row) => noiseIn({ noise }, row).length > 0);
  const rows = HEADLINE_ROWS.flatMap((row) => {
    const columns = row.strategyIds.map((id) =>
      results.find((one) => isOf(one, row.workload) && one.strategy === id),
    );
    if (columns.every((result) => result === undefined)) return [];
    return noisy.includes(row) ? costRows(row, columns) : [timeRow(row, columns)];
  });
  const libraries = HEADLINE_PEERS.map(({ title }) => title);
  const table = tableText(["On one Redis server", "Holdfast", ...libraries], rows);
  return noisy.length === 0 ? table : `${table}\n\n${NOISE_NOTE}`;
}

function timeRow({ title, metrics }: HeadlineRow, columns: Columns): string[] {
  const measured = columns.filter((result) => result !== undefined);
  const cells = columns.map((result) => {
    const [first, second] = metrics.map((metric) => figureText(result, metric, measured));
    return result === undefined || second === undefined ? `${first}` : `${first} of ${second}`;
  });
  return [title, ...cells];
}

/** Only the scenario of free locks measures CPU time. */
function costRows({ title, workload }: HeadlineRow, columns: Columns): string[][] {
  const requestRow = (metric: string): string[] => [
    `${title}: requests per lock`,
    ...columns.map((result) => figureText(result, metric)),
  ];
  if (workload.scenario.id !== "uncontended") return [requestRow("commandsPerAcquisition")];
  const [own] = columns;
  const ratios = columns.map((result) => {
    const ratio = own && result && roundRatio(withCpu(result), withCpu(own), "cpu");
    return ratio === undefined ? "–" : ratioFigureText(ratio);
  });
  return [[`${title}: CPU ÷ Holdfast`, ...ratios], requestRow("commandsPerCycle")];
}

function withCpu(result: Result): Result {
  const { clientCpuUsPerCycle: client = [], serverCpuUsPerCycle: server = [] } = result.values;
  const cpu = client.map((us, round) => (us ?? Number.NaN) + (server[round] ?? Number.NaN));
  return { ...result, values: { cpu } };
}
