import type { WorkloadResult } from "../../workload/workload-result.ts";
import type { StyledText, Table } from "../sections/section.ts";
import { workloadSection } from "../sections/workload-section.ts";
import { sectionText } from "./report-text.ts";

const WIDTH = 80;
/** Each column has a border and two spaces. */
const COLUMN_PADDING = 3;

type Cell = StyledText | string;

/** Formats the result for a terminal of 80 columns. */
export function workloadText(result: WorkloadResult): string {
  const { title, load, table, conclusion, caveats, notes } = workloadSection(result);
  const figures = [wrapped(load), ...(table === undefined ? [] : [narrowed(table)])];
  const isAlarm = ["overlaps", "nothing"].includes(result.conclusion.kind);
  const main = isAlarm ? [wrapped(conclusion), ...figures] : [...figures, wrapped(conclusion)];
  const remarks = [...caveats, ...notes].map((note) => wrapped(note));
  return `${sectionText({ title, content: [...main, ...remarks] })}\n`;
}

/**
 * Breaks at spaces. Within a `column`, it also breaks a word that is too long, which cli-table3 would truncate or split
 * inside its colour code.
 */
function wrapped(cell: Cell, column?: number): StyledText {
  const { text, ...style } = styled(cell);
  const line = new RegExp(`\\S.{0,${(column ?? WIDTH) - 1}}(?= |$)|\\S{1,${column ?? ""}}`, "gu");
  return { ...style, text: text.match(line)?.join("\n") ?? "" };
}

/** Continues a long name on further lines. */
function narrowed(table: Table): Table {
  const [, ...widths] = table.head.map((title, column) =>
    Math.max(title.length, ...table.rows.map((row) => styled(row[column] ?? "").text.length)),
  );
  const usedWidth = widths.reduce(
    (sum, width) => sum + width,
    1 + table.head.length * COLUMN_PADDING,
  );
  const rows = table.rows.map(([name = "", ...figures]) => {
    const isHeading = figures.length === 0;
    return [wrapped(name, WIDTH - (isHeading ? 1 + COLUMN_PADDING : usedWidth)), ...figures];
  });
  return { ...table, rows };
}

function styled(cell: Cell): StyledText {
  return typeof cell === "string" ? { text: cell } : cell;
}
