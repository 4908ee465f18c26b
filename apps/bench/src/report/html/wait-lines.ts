import { libraryOf } from "../../harness/library.ts";
import type { WorkloadRow } from "../../workload/workload-result.ts";

/** Each colour for a light and a dark background. Red is left to the target. */
const PALETTE = [
  ["#0b57d0", "#7fb0ff"],
  ["#c96a00", "#f0a35e"],
  ["#14853b", "#6fcf8a"],
  ["#8e44d0", "#c79bff"],
  ["#0792a5", "#4fd6e0"],
  ["#d23f8f", "#ff8fc7"],
  ["#77650b", "#d9d264"],
] as const;
const DASHES = ["none", "6 3", "1 4", "10 4 1 4"];

const variables = (theme: 0 | 1): string =>
  PALETTE.map((colours, index) => `--series-${index}: ${colours[theme]};`).join(" ");

/** Defines the colours of {@link waitLines}. */
export const paletteStyle: string = `.chart { ${variables(0)} }
@media (prefers-color-scheme: dark) { .chart { ${variables(1)} } }`;

/** A row, and the SVG attributes of its line. */
export interface WaitLine {
  readonly row: WorkloadRow;
  readonly stroke: string;
  readonly strokeDasharray: string;
  readonly strokeWidth: number;
}

/** Gives each backend or library a colour. Dashes distinguish tuned settings, and colours that repeat. */
export function waitLines(rows: readonly WorkloadRow[]): readonly WaitLine[] {
  const familyOf = ({ id, isPeer }: WorkloadRow): string => (isPeer ? libraryOf(id).defaultId : id);
  const families = [...new Set(rows.map(familyOf))];
  return rows.map((row) => {
    const index = families.indexOf(familyOf(row));
    const dash = 2 * Math.floor(index / PALETTE.length) + Number(familyOf(row) !== row.id);
    return {
      row,
      stroke: `var(--series-${index % PALETTE.length})`,
      strokeDasharray: DASHES[dash % DASHES.length] ?? "none",
      strokeWidth: row.isPeer ? 1.4 : 2.4,
    };
  });
}
