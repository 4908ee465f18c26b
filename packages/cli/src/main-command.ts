import { readFileSync } from "node:fs";
import { type CommandLine, parseCommandLine } from "./command-line/parse-command-line.ts";
import { EXIT } from "./exit-code.ts";
import { failWith } from "./fail-with.ts";
import { hidePasswordsOf } from "./notice.ts";
import { print } from "./print.ts";
import { SelectedBackend } from "./selected-backend.ts";

/** Runs a parsed command and resolves with its exit code. */
type Command = (commandLine: CommandLine, backend: SelectedBackend) => Promise<number>;

/** Commands are imported on demand to keep startup fast. */
const LOADERS: Readonly<Record<string, () => Promise<Command>>> = {
  run: async () => (await import("./run/run-command.ts")).runCommand,
  acquire: async () => (await import("./ticket/acquire-command.ts")).acquireCommand,
  renew: async () => (await import("./ticket/renew-command.ts")).renewCommand,
  release: async () => (await import("./ticket/release-command.ts")).releaseCommand,
  list: async () => (await import("./commands/list-command.ts")).listCommand,
  inspect: async () => (await import("./commands/inspect-command.ts")).inspectCommand,
  break: async () => (await import("./commands/break-command.ts")).breakCommand,
  schema: async () => (await import("./commands/schema-command.ts")).schemaCommand,
  doctor: async () => (await import("./commands/doctor-command.ts")).doctorCommand,
  ping: async () => (await import("./commands/ping-command.ts")).pingCommand,
  "switch-tokens": async () =>
    (await import("./commands/switch-tokens-command.ts")).switchTokensCommand,
  completion: async () => (await import("./commands/completion-command.ts")).completionCommand,
};

const VERSION: readonly string[] = ["--version", "-V", "-v", "version"];

/**
 * Runs the `holdfast` command with the given arguments and resolves with its exit code.
 *
 * @example
 * ```ts
 * process.exitCode = await main(["inspect", "deploy", "--url", "redis://localhost:6379"]);
 * ```
 * @throws Never. Errors are printed to stderr and reflected in the exit code.
 */
export async function main(args: readonly string[]): Promise<number> {
  process.stdout.on("error", ignoreMissingReader);
  // A message that cannot be written, as to a full disk, must not change the exit code or prevent the release.
  process.stderr.on("error", () => {});
  hidePasswordsOf(args);
  let commandLine: CommandLine | undefined;
  let backend: SelectedBackend | undefined;
  try {
    if (VERSION.includes(args[0] ?? "")) return printVersion();
    commandLine = parseCommandLine(args);
    if (commandLine === undefined || commandLine.flags.has("help")) {
      const { printHelp } = await import("./commands/print-help.ts");
      return printHelp(commandLine?.spec);
    }
    const load = LOADERS[commandLine.spec.name];
    if (load === undefined)
      throw new Error(`command ${commandLine.spec.name} has no implementation`);
    const command = await load();
    backend = new SelectedBackend(commandLine.flags);
    return await command(commandLine, backend);
  } catch (error) {
    return failWith(error, {
      commandLine,
      servers: backend?.servers ?? [],
      isDebugging: args.includes("--debug"),
    });
  }
}

function printVersion(): number {
  const manifest = readFileSync(new URL("../package.json", import.meta.url), "utf8");
  print(`holdfast ${JSON.parse(manifest).version}\n`);
  return EXIT.done;
}

/** Ignores write errors caused by a closed pipe (as with `| head`) or a closed terminal. */
function ignoreMissingReader(error: NodeJS.ErrnoException): void {
  if (error.code !== "EPIPE" && error.code !== "EIO") throw error;
}
