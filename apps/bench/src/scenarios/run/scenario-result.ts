import type { Outcome, ResultKey } from "../../harness/figures/outcome.ts";
import type { Spread } from "../../harness/figures/spread.ts";
import type { RunRecord } from "../../harness/run-record.ts";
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

/** The result of comparing a run with another run. */
export interface Comparison {
  readonly changes: readonly Change[];
  /** The number of figures that have a verdict. */
  readonly comparedCount: number;
  /** The number of figures with too few rounds for a verdict. Absent in older results, like `runs`. */
  readonly unknownCount?: number;
  /** Set if a run that did not finish has too few rounds. */
  readonly isCutShort?: true;
  /** Names both runs, and states their faults. */
  readonly runs?: readonly string[];
  /** Descriptions of the differences in method, machine, versions and duration. */
  readonly differences: readonly string[];
}

/** The complete result of a run, as written by `--json`. */
export interface ScenarioResult extends Outcome, RunRecord {
  /** True for a `--quick` run, which is too short to be conclusive. */
  readonly notForGating: boolean;
  /** True if lock monitoring was enabled, which adds overhead. */
  readonly watched?: true;
  /** The start time in ISO 8601 format. Absent in older results. */
  readonly startedAt?: string;
  /** The flags that repeat the run, without passwords. Absent in older results. */
  readonly flags?: readonly string[];
  /** Why `--publish` refused the run. Absent if it accepted the run, and in older results. */
  readonly refused?: readonly string[];
  /** Present with `--url`. */
  readonly givenServers?: GivenServersNote;
  /** Present with `--gate`. */
  readonly gates?: readonly Judgement[];
  /** Present with `--compare`. */
  readonly comparison?: Comparison;
}

/** Identifies noise among the reasons in `refused`. Saved results contain this text. */
export const NOISY = "failed its noise check";
