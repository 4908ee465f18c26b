import { readFileSync } from "node:fs";
import type { Capabilities } from "../../packages/core/dist/index.js";

const PAGE = new URL("../../docs/backends/comparison.md", import.meta.url);
const UNITS = Object.entries({ d: 86_400_000, h: 3_600_000, min: 60_000, s: 1_000, ms: 1 });

/** Capabilities that need no row: every backend in the table declares these values. */
const COMMON: Readonly<Record<string, string>> = {
  exclusion: "exclusive",
  modes: "exclusive",
  fencing: "monotonic",
};

/** Capabilities that affect only errors, or the grouping of requests. */
const UNLISTED = ["ttlMsMaxOption", "renewsSeparately", "sharedKeys"];

/** The column whose heading lists this fixture id, by capability. */
export function documentedColumn(id: string): Record<string, string> {
  const [, section = ""] = readFileSync(PAGE, "utf8").split("## Differences");
  const [headings = [], , ...rows] = (section.match(/^\|.*/gm) ?? []).map((line) =>
    line
      .split("|")
      .slice(1, -1)
      .map((cell) => cell.trim().replaceAll("`", "")),
  );
  const column = headings.findIndex((heading) => heading.split(", ").includes(id));
  if (column === -1) throw new Error(`docs/backends/comparison.md needs a column for ${id}`);
  const cells = rows.map((row) => [row[0], row[column]]);
  return { ...COMMON, ...Object.fromEntries(cells) };
}

/** The declared capabilities, formatted as in the table. */
export function declaredColumn(capabilities: Capabilities): Record<string, string> {
  const withDefaults = { countsReaders: true, ownable: false, ...capabilities };
  const declared = Object.entries(withDefaults).filter(([key]) => !UNLISTED.includes(key));
  return Object.fromEntries(
    declared.map(([key, value]) => [
      key,
      typeof value === "number" ? duration(value) : String(value),
    ]),
  );
}

function duration(ms: number): string {
  const [unit, unitMs] = UNITS.find(([, size]) => ms >= size) ?? ["ms", 1];
  return `${Math.floor((10 * ms) / unitMs) / 10} ${unit}`;
}
