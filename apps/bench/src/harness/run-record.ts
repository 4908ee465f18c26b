import type { AddedLatency } from "./latency/relay.ts";
import type { Machine } from "./machine/machine.ts";
import type { Versions } from "./machine/versions.ts";
import type { Commits } from "./servers/commit-time.ts";

/** What the results of a workload and of the scenarios both record about their run. */
export interface RunRecord {
  /** The version of the measuring method, which a workload and the scenarios count separately. Absent for method 1. */
  readonly method?: number;
  readonly machine: Machine;
  readonly versions: Versions;
  /** The measured git commit. The scenarios record it only with `--publish`. */
  readonly commit?: string;
  /** False if the run was interrupted. */
  readonly complete: boolean;
  /** Set by the page while the run continues. It is never saved. */
  readonly isRunning?: true;
  /** Present with `--latency`. In the scenarios, it applies to the results that have `latencyMs` in their `params`. */
  readonly latency?: AddedLatency;
  /** Absent in older results. */
  readonly commits?: Commits;
}
