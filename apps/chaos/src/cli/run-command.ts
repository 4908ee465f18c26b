import { randomInt } from "node:crypto";
import { writeFileSync } from "node:fs";
import { counted, Interruption } from "@holdfast/command-line";
import { createProgress } from "@holdfast/command-line/progress";
import { reportJson } from "../report/report-json.ts";
import { reportPage } from "../report/report-page.ts";
import { summaryText } from "../report/summary-text.ts";
import { Conductor } from "../run/conductor.ts";
import type { RunRequest, RunState } from "../run/run-request.ts";
import type { Finished } from "../run/run-result.ts";
import { UNAVAILABLE_EXIT_CODE, UnavailableError } from "../unavailable-error.ts";
import type { Selection } from "./command-line.ts";

const VIOLATION_EXIT_CODE = 1;
/** EX_SOFTWARE in sysexits.h. */
const ABORTED_EXIT_CODE = 70;
/** Keeps random seeds short enough to type. */
const RANDOM_SEED_MAX = 1_000_000_000;

/** Executes the run, writes its reports and returns the exit code. */
export async function runCommand(selection: Selection): Promise<number> {
  const { jsonFile, htmlFile, ...options } = selection;
  const request: RunRequest = { ...options, seed: options.seed ?? randomInt(RANDOM_SEED_MAX) };
  using interruption = new Interruption();
  const total = Math.round(request.minutes * 60);
  const progress = await createProgress(process.stderr, { total, unit: "s" });
  progress.say(`seed ${request.seed}`);
  let finished: Finished;
  try {
    finished = await Conductor.run(request, interruption.signal, {
      log: (text) => progress.say(text),
      update: (state) => progress.update(Math.round(state.elapsedMs / 1_000), noteOf(state)),
    });
  } catch (error) {
    if (!(error instanceof UnavailableError)) throw error;
    process.stderr.write(`chaos: ${error.message}\n`);
    return UNAVAILABLE_EXIT_CODE;
  } finally {
    progress.stop();
  }
  const { result } = finished;
  if (jsonFile !== undefined) writeFileSync(jsonFile, reportJson(result));
  if (htmlFile !== undefined) writeFileSync(htmlFile, reportPage(finished));
  process.stdout.write(summaryText(result));
  if (interruption.exitCode !== undefined) return interruption.exitCode;
  if (result.brokenOff !== undefined) return ABORTED_EXIT_CODE;
  return result.problems.length > 0 ? VIOLATION_EXIT_CODE : 0;
}

function noteOf({ faultCount, problemCount, activeFaults }: RunState): string {
  const now = activeFaults.length === 0 ? "calm" : activeFaults.join(", ");
  return `${counted(faultCount, "fault")}, ${counted(problemCount, "problem")} · ${now}`;
}
