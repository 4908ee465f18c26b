import { Interruption } from "@holdfast/command-line";
import type { OutputFiles } from "../harness/output-files.ts";
import { UNAVAILABLE_EXIT_CODE, UnreachableError } from "../harness/servers/user-servers.ts";
import type { SavedResult } from "../report/json/read-result.ts";
import { writeResult } from "./output.ts";

interface Measurement<Result> {
  /** The signal aborts on Ctrl-C. */
  measure(signal: AbortSignal): Promise<Result>;
  textOf(result: Result, sparklines: boolean): string;
  exitCodeOf(result: Result): number;
}

/** Measures, prints and saves the result, and returns the exit code. */
export async function measuringCommand<Result extends SavedResult>(
  files: OutputFiles,
  { measure, textOf, exitCodeOf }: Measurement<Result>,
): Promise<number> {
  using interruption = new Interruption();
  let result: Result;
  try {
    result = await measure(interruption.signal);
  } catch (error) {
    if (interruption.exitCode !== undefined) return interruption.exitCode;
    if (!(error instanceof UnreachableError)) throw error;
    console.error(`bench: ${error.message}`);
    return UNAVAILABLE_EXIT_CODE;
  }
  await writeResult(result, files, textOf);
  return interruption.exitCode ?? exitCodeOf(result);
}
