import { drawnTable } from "@holdfast/command-line/drawn-table";
import colors from "picocolors";
import type { ScenarioResult } from "../../scenarios/run/scenario-result.ts";
import { allFindings } from "../sections/findings.ts";
import { noteSections, tableSections, warningsOf } from "../sections/report-sections.ts";
import type { Section, StyledText, Table, Tone } from "../sections/section.ts";
import { sideBySide } from "../sections/side-by-side.ts";
import { sideBySideSection } from "../sections/side-by-side-tables.ts";

const PAINTS: Readonly<Partial<Record<Tone, (text: string) => string>>> = {
  own: colors.bold,
  holds: colors.green,
  misses: colors.red,
  doubt: colors.yellow,
  quiet: colors.dim,
};

/** Formats the report for a terminal. The summary and warnings come last, so that they stay on screen. */
export function reportText(report: ScenarioResult, sparklines: boolean): string {
  const findings = allFindings(report).flatMap(({ group, shown }) =>
    shown.map(({ topic, sentences }) =>
      [group.title, topic.title, sentences.join(" ")].join(" · "),
    ),
  );
  const backends = sideBySide(report);
  const sections = [
    ...tableSections(report, sparklines),
    ...noteSections(report),
    ...(backends === undefined ? [] : [sideBySideSection(backends)]),
    ...(findings.length === 0 ? [] : [{ title: "Summary", content: findings }]),
  ];
  const texts = [...sections.map(sectionText), ...warningsOf(report).map(colors.yellow)];
  return `${texts.join("\n\n")}\n`;
}

/** Formats a section for a terminal. */
export function sectionText({ title, content }: Section): string {
  const texts = content.map((one) =>
    typeof one === "object" && "rows" in one
      ? drawnTable(
          one.head,
          one.rows.map((row) => row.map(painted)),
          leftColumnsOf(one),
        )
      : painted(one),
  );
  return [colors.bold(title), ...texts].join("\n");
}

function leftColumnsOf({ head, isText, hasTextColumn }: Table): readonly number[] {
  if (isText) return [...head.keys()];
  return hasTextColumn ? [0, 1] : [0];
}

function painted(value: StyledText | string): string {
  if (typeof value === "string") return value;
  const paint = value.tone && PAINTS[value.tone];
  return paint ? paint(value.text) : value.text;
}
