import { writeFileSync } from "node:fs";
import type { Report } from "../report/report.ts";
import { reportJson } from "../report/report-json.ts";
import { supportsSparklines } from "../report/sparkline.ts";
import type { WorkloadResult } from "../workload/workload-result.ts";
import { STDOUT } from "./flag-values.ts";

export type SavedResult = Report | WorkloadResult;

/** Where a run saves its result. */
export interface OutputFiles {
  /** The path of the JSON result, or `-` for standard output. */
  readonly json: string | undefined;
  /** The path of the HTML report. */
  readonly html: string | undefined;
}

/** Writes the JSON if it goes to a file. */
export function writeJson(report: SavedResult, json: string | undefined): void {
  if (json !== undefined && json !== STDOUT) writeFileSync(json, reportJson(report));
}

/** Writes the files and prints the tables. The tables go to stderr if the JSON goes to stdout. */
export async function publish<Result extends SavedResult>(
  report: Result,
  { json, html }: OutputFiles,
  textOf: (report: Result, sparklines: boolean) => string,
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
export async function publishPage(report: SavedResult, html: string): Promise<void> {
  if ("kind" in report) {
    const { workloadPage } = await import("../page/workload-page.ts");
    return writeFileSync(html, workloadPage(report));
  }
  const { reportPage } = await import("../page/report-page.ts");
  writeFileSync(html, reportPage(report));
}
