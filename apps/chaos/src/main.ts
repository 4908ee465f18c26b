#!/usr/bin/env node
import { runProgram } from "@holdfast/command-line";
import { parseCommandLine } from "./cli/command-line.ts";
import { helpText, listText } from "./cli/help-text.ts";

async function main(args: readonly string[]): Promise<number> {
  const commandLine = parseCommandLine(args);
  switch (commandLine.command) {
    case "help":
      process.stdout.write(helpText);
      return 0;
    case "list":
      process.stdout.write(listText());
      return 0;
    case "run": {
      const { runCommand } = await import("./cli/run-command.ts");
      return await runCommand(commandLine.selection);
    }
  }
}

await runProgram("chaos", main);
