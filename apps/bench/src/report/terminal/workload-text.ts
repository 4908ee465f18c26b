import type { WorkloadResult } from "../../workload/workload-result.ts";
import type { StyledText, Table } from "../sections/section.ts";
import { workloadSection } from "../sections/workload-section.ts";
import { sectionText } from "./report-text.ts";

const WIDTH = 80;
/** Each column has a border and two spaces. */
const COLUMN_PADDING = 3;
const LINE = new RegExp(`\\S.{0,${WIDTH - 1}}(?= |$)|\\S+`, "g");

type Cell = StyledText | string;

/** Formats the result for a terminal of 80 columns. */
export function workloadText(result: WorkloadResult): string {
  const { title, load, table, conclusion, notes } = workloadSection(result);
  const figures = [wrapped(load), ...(table === undefined ? [] : [narrowed(table)])];
  const isAlarm = ["overlaps", "nothing"].includes(result.conclusion.kind);
  const main = isAlarm ? [wrapped(conclusion), ...figures] : [...figures, wrapped(conclusion)];
  return `${sectionText({ title, content: [...main, ...notes.map(wrapped)] })}\n`;
}

function wrapped(paragraph: Cell): StyledText {
  const { text, ...style } = styled(paragraph);
  return { ...style, text: text.match(LINE)?.join("\n") ?? "" };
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
  const piece = new RegExp(`.{${WIDTH - usedWidth}}(?=.)`, "gu");
  const rows = table.rows.map(([name = "", ...figures]) => {
    const { text, ...style } = styled(name);
    return [{ ...style, text: text.replace(piece, "$&\n") }, ...figures];
  });
  return { ...table, rows };
}

function styled(cell: Cell): StyledText {
  return typeof cell === "string" ? { text: cell } : cell;
}
