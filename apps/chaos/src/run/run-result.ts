import type { HistoryEvent } from "@holdfast/history";
import type { WriteTally } from "../resource/fenced-resource.ts";
import type { LeftOut } from "./choose-faults.ts";
import type { InjectedFault } from "./fault-injector.ts";
import type { FootprintPeak } from "./footprint-watch.ts";
import type { Problem } from "./problem.ts";

/** The result of a run, from which all reports are generated. */
export interface RunResult {
  readonly backend: string;
  readonly subject: string;
  readonly isFenced: boolean;
  readonly seed: number;
  /** The fault ids given with `--faults`, if any. */
  readonly askedFaults: readonly string[] | undefined;
  /** The requested duration. */
  readonly plannedMinutes: number;
  /** The actual duration of the workload, excluding the final checks. */
  readonly minutes: number;
  /** False if the run ended early. */
  readonly isComplete: boolean;
  /** The error that aborted the run. It is a failure of the harness, not of the library under test. */
  readonly brokenOff: string | undefined;
  readonly processCount: number;
  readonly names: readonly string[];
  readonly ttlsMs: readonly number[];
  readonly counts: Counts;
  readonly faults: readonly InjectedFault[];
  readonly leftOut: readonly LeftOut[];
  readonly writes: readonly WriteTally[];
  /** The total fault-free time, during which time limits were checked. */
  readonly calmSeconds: number;
  /** Milliseconds from a release to the next waiter's grant in calm periods. Undefined without samples. */
  readonly handOffMs: Quantiles | undefined;
  /** Milliseconds from a holder's kill to the next grant of its lock in calm periods. */
  readonly crashHandOffMs: Quantiles | undefined;
  /** The largest footprint of all clients on one server. Undefined if G-14 was not checked. */
  readonly footprint: FootprintPeak | undefined;
  readonly problems: readonly Problem[];
  /** Lock names for which the linearizability check was inconclusive. */
  readonly undecided: readonly string[];
  readonly checkSeconds: number;
  /** Undefined if the history was deleted. */
  readonly historyFolder: string | undefined;
}

export interface Counts {
  readonly events: number;
  /** Granted acquires. */
  readonly cycles: number;
  /** Granted acquires of shared locks. */
  readonly shared: number;
  /** Granted acquires of names that were requested concurrently, as a set. */
  readonly inSets: number;
  readonly owned: number;
  readonly refused: number;
  readonly unknown: number;
  readonly renewals: number;
  readonly losses: number;
  /** Worker processes started, including replacements. */
  readonly processes: number;
}

export interface Quantiles {
  readonly count: number;
  readonly p50: number;
  readonly p99: number;
  readonly max: number;
}

/** A result and its history, which the HTML report needs for the timeline. */
export interface Finished {
  readonly result: RunResult;
  readonly history: readonly HistoryEvent[];
}
