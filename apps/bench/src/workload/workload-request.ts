import { serverCountOf } from "@holdfast/backends/bench/strategies";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import type { OutputFiles } from "../harness/output-files.ts";
import { defaultStrategies, withPeers } from "./candidate.ts";
import type { UserSource } from "./open-client.ts";
import type { WorkloadEffort } from "./workload-effort.ts";
import type { WorkloadResult } from "./workload-result.ts";
import type { WorkloadSettings } from "./workload-settings.ts";

export interface WorkloadRequest extends OutputFiles {
  readonly settings: WorkloadSettings;
  readonly effort: WorkloadEffort;
  /** Undefined without `--strategies`. */
  readonly strategies: readonly Strategy[] | undefined;
  readonly hasPeers: boolean;
  /** The user's backends. Empty if the run starts its own servers. */
  readonly sources: readonly UserSource[];
  /** The names of `sources`, if they were selected from a longer list, whose numbering they keep. */
  readonly sourceIds?: readonly string[] | undefined;
  /** An older result to compare the new one with. */
  readonly compareWith: WorkloadResult | undefined;
  readonly latencyMs: number | undefined;
  readonly commitMs: number | undefined;
  /** The flags that repeat this run, without output files, and with only the scheme of each URL. */
  readonly flags: readonly string[];
}

/** The strategies whose servers the run starts. Beside a user's backends, it starts no server. */
export function startedStrategies(request: WorkloadRequest): readonly Strategy[] {
  const { strategies, sources, hasPeers } = request;
  const selected = withPeers(strategies ?? defaultStrategies, hasPeers);
  return selected.filter((strategy) => sources.length === 0 || serverCountOf(strategy) === 0);
}
