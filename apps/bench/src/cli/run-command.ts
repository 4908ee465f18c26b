import { writeFileSync } from "node:fs";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import { Interruption } from "@holdfast/command-line";
import { compareReports } from "../compare/compare-reports.ts";
import { gatePlanItems, judge } from "../gates/judge.ts";
import { isShut } from "../gates/judgement.ts";
import { type PlanItem, planItems, withLatency } from "../method/plan.ts";
import { currentCommit, publishable } from "../publish/publishable.ts";
import { PUBLISHING_MS_MAX, publishingItemsOf } from "../publish/publishing-plan.ts";
import { createProgress } from "../report/progress.ts";
import type { Report } from "../report/report.ts";
import { reportJson } from "../report/report-json.ts";
import { reportText } from "../report/report-text.ts";
import { canSparkle } from "../report/sparkline.ts";
import type { Scenario } from "../scenario.ts";
import { UnreachableError } from "../server/given-servers.ts";
import { STDOUT } from "./flag-values.ts";
import { type Measured, measure, type RunControl } from "./measure.ts";
import type { ServerUrl } from "./server-url.ts";

/** A run as the command line asks for it. */
export interface RunRequest {
  readonly strategies: readonly Strategy[];
  readonly scenarios: readonly Scenario[];
  /** Override every scenario's own. */
  readonly seconds: number | undefined;
  readonly rounds: number | undefined;
  /** Added to each round trip between a client and a server. */
  readonly latencyMs: number | undefined;
  /** Measure what the gates need, and judge them. */
  readonly gate: boolean;
  /** Run the plan behind the manual's figures. */
  readonly isPublishing: boolean;
  /** The user's own servers; none for servers that the run starts. */
  readonly urls: readonly ServerUrl[];
  /** Too short to conclude from, and labelled so. */
  readonly quick: boolean;
  /** Where to write the results: a path, or `-` for the standard output. */
  readonly json: string | undefined;
  /** Where to write the page. */
  readonly html: string | undefined;
  /** The flags that make such a run again, without passwords and without where to write. */
  readonly flags: readonly string[];
  /** An older result to compare the new one with. */
  readonly compareWith: Report | undefined;
}

/** When a target is missed, or nothing was measured. */
const GATE_EXIT_CODE = 1;
/** When a server of the user does not answer, or keeps keys of the run: EX_UNAVAILABLE of sysexits.h. */
const UNAVAILABLE_EXIT_CODE = 69;

/** What ends a run early, and who hears how far it is. */
interface Control extends Omit<RunControl, "onPart"> {
  /** Writes what there is so far: whatever ends the run, its finished variants are there. */
  readonly write: (soFar: Report) => void;
}

/** Measures, and gives the report. Whatever it started has ended by then. */
export async function carryOut(
  request: RunRequest,
  { write, ...control }: Control,
): Promise<Report> {
  const { seconds, rounds, urls, isPublishing } = request;
  const commit = isPublishing ? currentCommit() : undefined;
  const reportOf = (measured: Measured): Report => {
    const report = concluded({ ...measured, ...(commit && { commit }) }, request);
    return isPublishing ? publishable(report) : report;
  };
  const onPart = (soFar: Measured): void => {
    try {
      write(reportOf(soFar));
    } catch (error) {
      control.progress.say(`could not write the partial results: ${String(error)}`);
    }
  };
  const plan = { items: itemsOf(request), seconds, rounds };
  const signal = isPublishing ? withTimeLimit(control) : control.signal;
  return reportOf(await measure(plan, urls, { ...control, signal, onPart }));
}

function withTimeLimit({ signal, progress }: Omit<Control, "write">): AbortSignal {
  const limit = new AbortController();
  setTimeout(() => {
    progress.say("the time limit was reached; stopping and keeping the finished rounds");
    limit.abort();
  }, PUBLISHING_MS_MAX).unref();
  return AbortSignal.any([signal, limit.signal]);
}

/** Measures, prints and writes the results, and gives the exit code. */
export async function runCommand(request: RunRequest): Promise<number> {
  using interruption = new Interruption();
  const progress = await createProgress(process.stderr);
  const write = (soFar: Report): void => writeJson(soFar, request.json);
  let report: Report;
  try {
    report = await carryOut(request, { signal: interruption.signal, progress, write });
  } catch (error) {
    if (!(error instanceof UnreachableError)) throw error;
    console.error(`bench: ${error.message}`);
    return UNAVAILABLE_EXIT_CODE;
  } finally {
    progress.stop();
  }
  publish(report, request.json);
  if (request.html !== undefined) {
    await publishPage(report, request.html);
    console.error(`Page written to ${request.html}`);
  }
  return interruption.exitCode ?? exitCodeOf(report);
}

/** What is measured of whom; with `--gate`, what the targets need. */
export function itemsOf(request: RunRequest): readonly PlanItem[] {
  const { gate, isPublishing, scenarios, strategies, latencyMs } = request;
  if (isPublishing) return publishingItemsOf(scenarios, strategies);
  const items = (gate ? gatePlanItems : planItems)(scenarios, strategies);
  return items.map((item) => withLatency(item, latencyMs));
}

function exitCodeOf({ gates: judged, givenServers }: Report): number {
  if (judged !== undefined && isShut(judged)) return GATE_EXIT_CODE;
  return givenServers === undefined || givenServers.failures.length === 0
    ? 0
    : UNAVAILABLE_EXIT_CODE;
}

/** Adds what follows from the figures. */
function concluded(measured: Measured, request: RunRequest): Report {
  const { quick, compareWith, flags, gate } = request;
  const report = { ...measured, notForGating: quick, flags };
  return {
    ...report,
    ...(gate && { gates: judge(measured) }),
    ...(compareWith && {
      comparison: compareReports({ before: compareWith, after: report }),
    }),
  };
}

function writeJson(report: Report, json: string | undefined): void {
  if (json !== undefined && json !== STDOUT) writeFileSync(json, reportJson(report));
}

/** Tables to the standard output and the JSON into its file; or the JSON there and the tables beside. */
function publish(report: Report, json: string | undefined): void {
  try {
    writeJson(report, json);
  } finally {
    const tables = json === STDOUT ? process.stderr : process.stdout;
    tables.write(reportText(report, canSparkle(tables)));
  }
  if (json === STDOUT) process.stdout.write(reportJson(report));
  else if (json !== undefined) process.stdout.write(`Results written to ${json}\n`);
}

/** Writes the page of a result. Throws what the file system says against it. */
export async function publishPage(report: Report, html: string): Promise<void> {
  const { reportPage } = await import("../page/report-page.ts");
  writeFileSync(html, reportPage(report));
}
