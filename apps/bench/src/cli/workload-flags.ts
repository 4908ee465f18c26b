import path from "node:path";
import { serverCountOf, workloadStrategies } from "@holdfast/backends/bench/strategies";
import { type FlagValues, readNumber, readOutputFile, UsageError } from "@holdfast/command-line";
import { readServerUrls } from "../harness/servers/server-url.ts";
import { schemeOf } from "../workload/user-backends.ts";
import { effortOf } from "../workload/workload-effort.ts";
import type { WorkloadRequest } from "../workload/workload-request.ts";
import type { WorkloadResult } from "../workload/workload-result.ts";
import { readUserSources, typedFolder } from "./backend-flags.ts";
import {
  argumentsOf,
  ROUNDS_RANGE,
  readDelays,
  readOutput,
  readStrategies,
  SECONDS_RANGE,
  STDOUT,
} from "./flag-values.ts";
import { readWorkloadSettings } from "./load-flags.ts";

/** The flags that select the workload, with the placeholders of their values. */
export const WORKLOAD_FLAGS = {
  workload: undefined,
  processes: "<n>",
  rate: "<n>",
  hold: "<time>",
  "hold-p99": "<time>",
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
  "commit",
  "url",
  "json",
  "html",
] as const;

type Flags = FlagValues<keyof typeof WORKLOAD_FLAGS | (typeof SHARED_FLAGS)[number]>;

/** Returns undefined unless a flag, a URL or `compareWith` selects the workload. Throws a {@link UsageError}. */
export function readWorkloadRequest(
  flags: Flags,
  compareWith?: WorkloadResult,
): WorkloadRequest | undefined {
  if (!selectsWorkload(compareWith ? { workload: true, ...flags } : flags)) return undefined;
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
    compareWith,
    ...readDelays(flags),
    json: readOutput("json", typedPath(flags.json)),
    html: readOutputFile("html", typedPath(flags.html)),
    flags: repeatFlags(flags),
  };
  checkStrategies(request);
  return request;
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
  const destructive = strategies?.find(({ hasServerDown }) => hasServerDown);
  if (destructive !== undefined && sources.length > 0) {
    throw new UsageError(
      `--strategies: ${destructive.id} stops a server, so it needs servers that the benchmark starts; remove --url and --config`,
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
