import { writeFileSync } from "node:fs";
import type { OutputFiles } from "../harness/output-files.ts";
import type { SavedResult } from "../report/json/read-result.ts";
import { reportJson } from "../report/json/report-json.ts";
import { supportsSparklines } from "../report/sections/sparkline.ts";
import { STDOUT } from "./flag-values.ts";

/** Writes the JSON if it goes to a file. */
export function writeJson(report: SavedResult, json: string | undefined): void {
  if (json !== undefined && json !== STDOUT) writeFileSync(json, reportJson(report));
}

/** Writes the files and prints the tables. The tables go to stderr if the JSON goes to stdout. */
export async function writeResult<Result extends SavedResult>(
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
  await writePage(report, html);
  console.error(`Page written to ${html}`);
}

/** Writes the HTML report. File system errors are thrown. */
export async function writePage(report: SavedResult, html: string): Promise<void> {
  if ("kind" in report) {
    const { workloadPage } = await import("../report/html/workload-page.ts");
    return writeFileSync(html, workloadPage(report));
  }
  const { reportPage } = await import("../report/html/report-page.ts");
  writeFileSync(html, reportPage(report));
}
