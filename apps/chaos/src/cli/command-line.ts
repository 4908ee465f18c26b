import { existsSync, readdirSync, statSync } from "node:fs";
import path from "node:path";
import { type BackendFixture, fixtures } from "@holdfast/backends";
import type { Fault } from "@holdfast/backends/chaos/fault";
import { readFlags, readNumber, readOutputFile, UsageError } from "@holdfast/command-line";
import { faults } from "../faults.ts";
import { subjects } from "../subjects.ts";
import { isSubjectFile } from "../worker/find-subject.ts";

/** The options of a run, as given on the command line. */
export interface Selection {
  readonly fixture: BackendFixture;
  /** A subject id, or the path of a module that exports a subject. */
  readonly subject: string;
  readonly minutes: number;
  /** Default: a random seed. */
  readonly seed: number | undefined;
  readonly processCount: number;
  /** Default: all faults that the guarantees cover. */
  readonly faults: readonly Fault[] | undefined;
  readonly jsonFile: string | undefined;
  readonly htmlFile: string | undefined;
  readonly historyFolder: string | undefined;
}

export type CommandLine =
  | { readonly command: "help" }
  | { readonly command: "list" }
  | { readonly command: "run"; readonly selection: Selection };

const MINUTES_DEFAULT = 1;
const MINUTES_RANGE = { min: 0.05, max: 10_000 } as const;
const SEED_RANGE = { min: 0, max: 2 ** 48, isWhole: true } as const;
const PROCESSES_DEFAULT = 4;
const PROCESSES_RANGE = { min: 1, max: 64, isWhole: true } as const;

/** The placeholder for each flag's value, or undefined for a boolean flag. */
const FLAGS = {
  backend: "<name>",
  minutes: "<m>",
  seed: "<s>",
  peer: "<id>",
  faults: "<ids>",
  processes: "<n>",
  json: "<file>",
  html: "<file>",
  history: "<folder>",
  list: undefined,
  help: undefined,
} as const;

/** Parses the command-line arguments. Throws a {@link UsageError} if they are invalid. */
export function parseCommandLine(args: readonly string[]): CommandLine {
  const flags = readFlags(args, FLAGS);
  if (flags.help === true) return { command: "help" };
  if (flags.list === true) return { command: "list" };
  const fixture = readBackend(flags.backend);
  const selection: Selection = {
    fixture,
    subject: readSubject(flags.peer, fixture),
    minutes: readNumber("minutes", flags.minutes, MINUTES_RANGE) ?? MINUTES_DEFAULT,
    seed: readNumber("seed", flags.seed, SEED_RANGE),
    processCount: readNumber("processes", flags.processes, PROCESSES_RANGE) ?? PROCESSES_DEFAULT,
    faults: readFaults(flags.faults),
    jsonFile: readOutputFile("json", flags.json),
    htmlFile: readOutputFile("html", flags.html),
    historyFolder: readFolder(flags.history),
  };
  return { command: "run", selection };
}

function readBackend(value: unknown): BackendFixture {
  const names = fixtures.map(({ id }) => id).join(", ");
  const found = fixtures.find(({ id }) => id === (value ?? "redis"));
  if (found !== undefined) return found;
  throw new UsageError(`--backend takes one of ${names}, not "${String(value)}"`);
}

function readSubject(value: unknown, { id: backend }: BackendFixture): string {
  if (value === undefined) return "holdfast";
  const name = String(value);
  if (isSubjectFile(name)) {
    const file = path.resolve(name);
    if (existsSync(file)) return file;
    throw new UsageError(`--peer names a file that does not exist: ${file}`);
  }
  const available = subjects.filter((subject) => subject.backends.includes(backend));
  if (available.some(({ id }) => id === name)) return name;
  const ids = available.map(({ id }) => id).join(", ");
  throw new UsageError(
    `--peer: unknown library "${name}" on ${backend}; expected one of ${ids}, or a file`,
  );
}

function readFaults(value: unknown): readonly Fault[] | undefined {
  if (value === undefined) return undefined;
  const ids = String(value)
    .split(",")
    .map((id) => id.trim());
  const unknown = ids.find((id) => !faults.some((fault) => fault.id === id));
  if (unknown === undefined) return faults.filter(({ id }) => ids.includes(id));
  const known = faults.map(({ id }) => id).join(", ");
  throw new UsageError(`--faults: unknown fault "${unknown}"; expected one of ${known}`);
}

/** The folder must be new or empty, so that it holds the history of only one run. */
function readFolder(value: unknown): string | undefined {
  if (value === undefined) return undefined;
  const folder = path.resolve(String(value));
  if (!existsSync(folder)) return folder;
  if (!statSync(folder).isDirectory()) {
    throw new UsageError(`--history takes a folder, and ${folder} is a file`);
  }
  if (readdirSync(folder).length === 0) return folder;
  throw new UsageError(`--history takes a folder that is new or empty, and ${folder} is not`);
}
