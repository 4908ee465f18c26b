import { writeFileSync } from "node:fs";
import type { Report } from "../report/report.ts";
import { reportJson } from "../report/report-json.ts";
import { reportText } from "../report/report-text.ts";
import { supportsSparklines } from "../report/sparkline.ts";
import { STDOUT } from "./flag-values.ts";

/** Where a run saves its result. */
export interface OutputFiles {
  /** The path of the JSON result, or `-` for standard output. */
  readonly json: string | undefined;
  /** The path of the HTML report. */
  readonly html: string | undefined;
}

/** Writes the JSON if it goes to a file. */
export function writeJson(report: Report, json: string | undefined): void {
  if (json !== undefined && json !== STDOUT) writeFileSync(json, reportJson(report));
}

/** Writes the files and prints the tables. The tables go to stderr if the JSON goes to stdout. */
export async function publish(
  report: Report,
  { json, html }: OutputFiles,
  textOf: typeof reportText = reportText,
): Promise<void> {
  try {
    writeJson(report, json);
  } finally {
    const tables = json === STDOUT ? process.stderr : process.stdout;
    tables.write(textOf(report, supportsSparklines(tables)));
  }
  if (json === STDOUT) process.stdout.write(reportJson(report));
  else if (json !== undefined) process.stdout.write(`Results written to ${json}\n`);
  if (html === undefined) return;
  await publishPage(report, html);
  console.error(`Page written to ${html}`);
}

/** Writes the HTML report. File system errors are thrown. */
export async function publishPage(report: Report, html: string): Promise<void> {
  const { reportPage } = await import("../page/report-page.ts");
  writeFileSync(html, reportPage(report));
}
