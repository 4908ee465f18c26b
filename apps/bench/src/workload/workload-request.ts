import path from "node:path";
import { serverCountOf, workloadStrategies } from "@holdfast/backends/bench/strategies";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import { type FlagValues, readNumber, readOutputFile, UsageError } from "@holdfast/command-line";
import {
  argumentsOf,
  ROUNDS_RANGE,
  readLatency,
  readOutput,
  readStrategies,
  SECONDS_RANGE,
  STDOUT,
} from "../cli/flag-values.ts";
import type { OutputFiles } from "../cli/output.ts";
import { readServerUrls } from "../cli/server-url.ts";
import { defaultStrategies, withPeers } from "./candidate.ts";
import type { UserSource } from "./open-client.ts";
import { readUserSources, schemeOf, typedFolder } from "./user-backends.ts";
import { effortOf, type WorkloadEffort } from "./workload-effort.ts";
import { readWorkloadSettings, type WorkloadSettings } from "./workload-settings.ts";

/** The flags that select the workload, with the placeholders of their values. */
export const WORKLOAD_FLAGS = {
  workload: undefined,
  processes: "<n>",
  rate: "<n>",
  hold: "<time>",
  names: "<n>",
  hot: "<n>",
  "hot-percent": "<n>",
  p99: "<time>",
  config: "<file>",
  backend: "<names>",
} as const;

const SHARED_FLAGS = [
  "strategies",
  "peers",
  "seconds",
  "rounds",
  "latency",
  "url",
  "json",
  "html",
] as const;

type Flags = FlagValues<keyof typeof WORKLOAD_FLAGS | (typeof SHARED_FLAGS)[number]>;

export interface WorkloadRequest extends OutputFiles {
  readonly settings: WorkloadSettings;
  readonly effort: WorkloadEffort;
  /** Undefined without `--strategies`. */
  readonly strategies: readonly Strategy[] | undefined;
  readonly hasPeers: boolean;
  /** The user's backends. Empty if the run starts its own servers. */
  readonly sources: readonly UserSource[];
  readonly latencyMs: number | undefined;
  /** The flags that repeat this run, without output files, and with only the scheme of each URL. */
  readonly flags: readonly string[];
}

/** Returns undefined unless a flag or a URL selects the workload. Throws a {@link UsageError}. */
export function readWorkloadRequest(flags: Flags): WorkloadRequest | undefined {
  if (!selectsWorkload(flags)) return undefined;
  const settings = readWorkloadSettings(flags);
  const request = {
    settings,
    effort: effortOf(settings, {
      seconds: readNumber("seconds", flags.seconds, SECONDS_RANGE),
      rounds: readNumber("rounds", flags.rounds, ROUNDS_RANGE),
    }),
    strategies: readStrategies(flags.strategies, workloadStrategies),
    hasPeers: flags.peers === true,
    sources: readUserSources(flags),
    latencyMs: readLatency(flags.latency),
    json: readOutput("json", typedPath(flags.json)),
    html: readOutputFile("html", typedPath(flags.html)),
    flags: repeatFlags(flags),
  };
  checkStrategies(request);
  return request;
}

/** The strategies whose servers the run starts. Beside a user's backends, it starts no server. */
export function startedStrategies(request: WorkloadRequest): readonly Strategy[] {
  const { strategies, sources, hasPeers } = request;
  const selected = withPeers(strategies ?? defaultStrategies, hasPeers);
  return selected.filter((strategy) => sources.length === 0 || serverCountOf(strategy) === 0);
}

/** Resolves a flag's path from the folder in which the user typed the command. */
export function typedPath(input: unknown): unknown {
  return typeof input === "string" && input !== STDOUT ? path.resolve(typedFolder(), input) : input;
}

function selectsWorkload(flags: Flags): boolean {
  const given = Object.keys(flags);
  const own = given.find((flag) => flag in WORKLOAD_FLAGS);
  const other = given.find(
    (flag) => !(flag in WORKLOAD_FLAGS || SHARED_FLAGS.some((one) => one === flag)),
  );
  if (own !== undefined) {
    if (other === undefined) return true;
    throw new UsageError(
      `--${own} and --${other} cannot be combined: --${other} applies only to the scenarios`,
    );
  }
  try {
    readServerUrls(flags.url);
    return false;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    if (other === undefined) return true;
    throw new UsageError(
      `with --${other}, ${error.message}. Remove --${other} to run --workload, which takes every Holdfast URL`,
    );
  }
}

function checkStrategies({ strategies, sources, latencyMs }: WorkloadRequest): void {
  const raw = strategies?.find(({ waits }) => !waits);
  if (raw !== undefined) {
    throw new UsageError(
      `--strategies: ${raw.id} cannot wait for a lock, so it cannot run the workload`,
    );
  }
  const isLocal = sources.length === 0 && strategies?.every((one) => serverCountOf(one) === 0);
  if (isLocal && latencyMs !== undefined) {
    throw new UsageError(
      "--latency needs a backend with a server; select one, or remove the latency",
    );
  }
}

function repeatFlags({ json, html, url = [], ...measured }: Flags): readonly string[] {
  const schemes = [url].flat().map((one) => schemeOf(String(one)));
  return argumentsOf({ workload: true, ...measured, url: schemes });
}
