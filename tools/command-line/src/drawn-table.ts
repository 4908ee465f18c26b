import Table from "cli-table3";
import colors from "picocolors";

/**
 * Formats a table for the terminal. Columns are right-aligned, except those in `leftColumns`. A row with a single cell
 * spans all columns.
 */
export function drawnTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  leftColumns: readonly number[] = [0],
): string {
  const drawn = new Table({
    head: head.map((title) => colors.cyan(title)),
    colAligns: head.map((_, index) => (leftColumns.includes(index) ? "left" : "right")),
    style: { head: [], border: [], compact: true },
  });
  const cellsOf = (row: readonly string[]) =>
    row.length === 1 ? [{ content: row[0], colSpan: head.length }] : [...row];
  drawn.push(...rows.map(cellsOf));
  return drawn.toString();
}
