/** Formats rows as aligned columns for help text. */
export function columns(rows: readonly (readonly string[])[]): string {
  const widthOf = (at: number): number => Math.max(...rows.map((row) => row[at]?.length ?? 0));
  const line = (row: readonly string[]): string =>
    row.map((cell, at) => cell.padEnd(widthOf(at))).join("  ");
  return rows.map((row) => `  ${line(row).trimEnd()}\n`).join("");
}
