import { HEADLINE_PEERS, HEADLINE_ROWS } from "../publish/headline.ts";
import { isOf } from "../publish/workloads.ts";
import { figureText } from "../report/figure-text.ts";
import type { Report } from "../report/report.ts";
import { tableText } from "./figure-tables.ts";

/** The README's table: Holdfast beside the same libraries in every row, on one Redis server. */
export function headlineTable({ results }: Pick<Report, "results">): string {
  const rows = HEADLINE_ROWS.flatMap(({ title, workload, metrics, strategyIds }) => {
    const measured = results.filter(
      (one) => isOf(one, workload) && strategyIds.includes(one.strategy),
    );
    if (measured.length === 0) return [];
    const cells = strategyIds.map((id) => {
      const result = measured.find(({ strategy }) => strategy === id);
      const [first, second] = metrics.map((metric) => figureText(result, metric, measured));
      return result === undefined || second === undefined ? `${first}` : `${first} of ${second}`;
    });
    return [[title, ...cells]];
  });
  const libraries = HEADLINE_PEERS.map(({ title }) => title);
  return tableText(["On one Redis server", "Holdfast", ...libraries], rows);
}
