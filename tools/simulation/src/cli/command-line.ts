import { availableParallelism } from "node:os";
import { readFlags, readNumber, readOutputFile, UsageError } from "@holdfast/command-line";
import { allTopologies } from "../run/topology.ts";
import { allWorkloads, topologiesOf } from "../run/workload.ts";
import type { AnyChoice } from "../simulate.ts";

/** The seeds to run, and how to run them. */
export interface Selection {
  /** Undefined selects a random first seed. */
  readonly firstSeed: number | undefined;
  /** Undefined runs as many seeds as `minutes` allows. */
  readonly seedCount: number | undefined;
  readonly minutes: number | undefined;
  readonly choice: AnyChoice;
  readonly jobs: number;
  readonly isTraced: boolean;
  readonly jsonFile: string | undefined;
}

export type CommandLine =
  { readonly command: "help" } | { readonly command: "run"; readonly selection: Selection };

/** Keeps every seed of a run below `Number.MAX_SAFE_INTEGER`. */
const SEED_MAX: number = 2 ** 48;
const SEEDS_MAX = 100_000_000;
const SEEDS_DEFAULT = 1_000;
const MINUTES_MIN = 0.01;
const MINUTES_MAX = 10_000;
const JOBS_MAX = 256;
/** The placeholder for each flag's value; undefined for a boolean flag. */
const FLAGS = {
  seeds: "<n>",
  seed: "<s>",
  minutes: "<m>",
  topology: "<t>",
  workload: "<w>",
  jobs: "<n>",
  trace: undefined,
  json: "<file>",
  help: undefined,
} as const;

/** Parses the arguments. Throws a {@link UsageError} for invalid input. */
export function parseCommandLine(args: readonly string[]): CommandLine {
  const flags = readFlags(args, FLAGS);
  if (flags.help === true) return { command: "help" };
  const firstSeed = readNumber("seed", flags.seed, { min: 0, max: SEED_MAX, isWhole: true });
  const seeds = readNumber("seeds", flags.seeds, { min: 1, max: SEEDS_MAX, isWhole: true });
  const minutes = readNumber("minutes", flags.minutes, { min: MINUTES_MIN, max: MINUTES_MAX });
  const jobs = readNumber("jobs", flags.jobs, { min: 1, max: JOBS_MAX, isWhole: true });
  const isTraced = flags.trace === true;
  const topology = readOneOf("topology", flags.topology, allTopologies);
  const workload = readOneOf("workload", flags.workload, allWorkloads);
  const seedsDefault = firstSeed === undefined ? SEEDS_DEFAULT : 1;
  const selection: Selection = {
    firstSeed,
    seedCount: seeds ?? (minutes === undefined ? seedsDefault : undefined),
    minutes,
    choice: { topology, workload },
    jobs: isTraced ? 1 : (jobs ?? availableParallelism()),
    isTraced,
    jsonFile: readOutputFile("json", flags.json),
  };
  checkConflicts(selection);
  return { command: "run", selection };
}

/** Rejects flags that conflict with each other. */
function checkConflicts(selection: Selection): void {
  const { firstSeed, seedCount, minutes, isTraced } = selection;
  if (seedCount !== undefined && minutes !== undefined) {
    throw new UsageError("--seeds and --minutes cannot be combined");
  }
  const { topology, workload } = selection.choice;
  if (workload && topology && !topologiesOf(workload).includes(topology)) {
    throw new UsageError(`--workload ${workload} needs ${topologiesOf(workload).join(" or ")}`);
  }
  if (isTraced && firstSeed === undefined) throw new UsageError("--trace needs --seed");
  if (isTraced && seedCount !== 1) throw new UsageError("--trace shows one seed");
}

function readOneOf<Name extends string>(
  flag: string,
  value: unknown,
  names: readonly Name[],
): Name | undefined {
  if (value === undefined) return undefined;
  const found = names.find((name) => name === value);
  if (found !== undefined) return found;
  throw new UsageError(`--${flag} takes one of ${names.join(", ")}, not "${String(value)}"`);
}
