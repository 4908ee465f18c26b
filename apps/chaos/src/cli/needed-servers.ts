import { UsageError } from "@holdfast/command-line";
import { parseCommandLine } from "./command-line.ts";

/** Returns the server kinds that a run with these arguments needs, or none if the arguments are invalid. */
export function neededServers(args: readonly string[]): readonly string[] {
  try {
    const commandLine = parseCommandLine(args);
    if (commandLine.command !== "run") return [];
    return commandLine.selection.fixture.programs.map(({ name }) => name);
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}
