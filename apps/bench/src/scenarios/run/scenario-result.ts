import type { Outcome, ResultKey } from "../../harness/figures/outcome.ts";
import type { Spread } from "../../harness/figures/spread.ts";
import type { AddedLatency } from "../../harness/latency/relay.ts";
import type { Machine } from "../../harness/machine/machine.ts";
import type { Versions } from "../../harness/machine/versions.ts";
import type { GivenServersNote } from "../../harness/servers/servers.ts";
import type { Judgement } from "../gates/judgement.ts";

/** Identifies a figure that can be compared between runs. */
export interface Figure extends ResultKey {
  readonly metric: string;
  /** The baseline strategy of a ratio. Absent for a count. */
  readonly dividedBy?: string;
}

/** A figure that differs between two runs by more than the noise. */
export interface Change extends Figure {
  readonly before: Spread;
  readonly after: Spread;
}

/** The result of comparing a run with an older run. */
export interface Comparison {
  readonly changes: readonly Change[];
  /** The number of figures that were compared. */
  readonly comparedCount: number;
  /** Descriptions of the differences in method, machine, versions and duration. */
  readonly differences: readonly string[];
}

/** The complete result of a run, as written by `--json`. */
export interface ScenarioResult extends Outcome {
  readonly machine: Machine;
  readonly versions: Versions;
  /** The version of the measuring method. Absent for method 1. */
  readonly method?: number;
  /** False when the run was interrupted. */
  readonly complete: boolean;
  /** True for a `--quick` run, which is too short to be conclusive. */
  readonly notForGating: boolean;
  /** True if lock monitoring was enabled, which adds overhead. */
  readonly watched?: true;
  /** The start time in ISO 8601 format. Absent in older results. */
  readonly startedAt?: string;
  /** The flags that repeat the run, without passwords. Absent in older results. */
  readonly flags?: readonly string[];
  /** The measured commit. Present with `--publish`. */
  readonly commit?: string;
  /** Why `--publish` refused the run. Absent if it accepted the run, and in older results. */
  readonly refused?: readonly string[];
  /** Present with `--latency`. It applies to the results that have `latencyMs` in their `params`. */
  readonly latency?: AddedLatency;
  /** Present with `--url`. */
  readonly givenServers?: GivenServersNote;
  /** Present with `--gate`. */
  readonly gates?: readonly Judgement[];
  /** Present with `--compare`. */
  readonly comparison?: Comparison;
}

/** Identifies noise among the reasons in `refused`. Saved results contain this text. */
export const NOISY = "failed its noise check";
