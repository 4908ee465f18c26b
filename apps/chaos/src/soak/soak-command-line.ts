import type { BackendFixture } from "@holdfast/backends";
import { readFlags, readNumber, readOutputFile, UsageError } from "@holdfast/command-line";
import { soakBackends } from "./soak-backends.ts";

export type SoakCommandLine =
  | { readonly command: "help" }
  | { readonly command: "run"; readonly request: SoakRequest };

/** The options of the soak command. The backends are tested sequentially. */
export interface SoakRequest {
  readonly backends: readonly BackendFixture[];
  readonly cycleCount: number;
  /** Default: the value in the backend's fixture, or 64. */
  readonly callerCount: number | undefined;
  readonly jsonFile: string | undefined;
}

const BACKEND_IDS = soakBackends.map(({ id }) => id).join(", ");
const CYCLES_DEFAULT = 1_000_000;
const CYCLES_RANGE = { min: 100, max: 1_000_000_000, isWhole: true } as const;
const CALLERS_RANGE = { min: 1, max: 1_000, isWhole: true } as const;
/** The placeholder for each flag's value, or undefined for a boolean flag. */
const FLAGS = {
  backend: "<b>",
  cycles: "<n>",
  callers: "<n>",
  json: "<file>",
  help: undefined,
} as const;

export const soakHelpText: string = `Acquires and releases locks a million times, then checks for leaked memory, keys, sessions,
sockets, timers and listeners.

Usage: npm run soak -- [flags]

  --backend a,b    ${BACKEND_IDS} (default: those of npm test)
  --cycles n       acquire-release cycles (default: 1,000,000)
  --callers n      concurrent callers (default: per backend)
  --json FILE      also write the results as JSON
  --help           show this help

One process runs a mix of uncontended, contended, aborted and renewed locks, and samples its
memory 60 times. The exit code is 1 if memory grows by a byte per cycle or anything is left after
close(). Ruling out growth takes at least 700,000 cycles. Ctrl-C prints partial results.
`;

/** Parses the command-line arguments. Throws a {@link UsageError} if they are invalid. */
export function parseSoakCommandLine(args: readonly string[]): SoakCommandLine {
  const flags = readFlags(args, FLAGS);
  if (flags.help === true) return { command: "help" };
  return {
    command: "run",
    request: {
      backends: readBackends(flags.backend),
      cycleCount: readNumber("cycles", flags.cycles, CYCLES_RANGE) ?? CYCLES_DEFAULT,
      callerCount: readNumber("callers", flags.callers, CALLERS_RANGE),
      jsonFile: readOutputFile("json", flags.json),
    },
  };
}

function readBackends(value: unknown): readonly BackendFixture[] {
  if (value === undefined) return soakBackends.filter(({ suite }) => suite === "test");
  const ids = typeof value === "string" ? value.split(",") : [String(value)];
  const found = soakBackends.filter(({ id }) => ids.includes(id));
  if (found.length === ids.length) return found;
  throw new UsageError(`--backend takes ${BACKEND_IDS}, not "${String(value)}"`);
}
