import { lstatSync } from "node:fs";
import path from "node:path";
import { shellWord } from "../command-line/shell-word.ts";
import { formatNotice } from "../notice.ts";

/** Returns the message to print if the shell cannot find the program, or undefined if its file exists. */
export function missingProgram(
  command: readonly string[],
  { PATH }: NodeJS.ProcessEnv,
): string | undefined {
  const [program = ""] = command;
  const folders = program.includes("/") ? [""] : PATH?.split(path.delimiter);
  if (program === "" || folders === undefined) return undefined;
  if (folders.some((folder) => isThere(path.join(folder, program)))) return undefined;
  const isLine = command.length === 1 && /\s/.test(program);
  const hint = isLine
    ? `to run a shell command line, use: -- sh -c ${shellWord(program)}`
    : undefined;
  return formatNotice(`command not found: ${JSON.stringify(program)}`, hint);
}

/** Treats an inaccessible path as existing, so that the shell reports the error. */
function isThere(file: string): boolean {
  try {
    return lstatSync(file, { throwIfNoEntry: false }) !== undefined;
  } catch {
    return true;
  }
}
