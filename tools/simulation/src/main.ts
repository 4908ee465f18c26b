#!/usr/bin/env node
import { runProgram } from "@holdfast/command-line";
import { parseCommandLine } from "./cli/command-line.ts";
import { helpText } from "./cli/help-text.ts";

async function main(args: readonly string[]): Promise<number> {
  const commandLine = parseCommandLine(args);
  if (commandLine.command === "help") {
    process.stdout.write(helpText);
    return 0;
  }
  const { runCommand } = await import("./cli/run-command.ts");
  return await runCommand(commandLine.selection);
}

await runProgram("sim", main);
