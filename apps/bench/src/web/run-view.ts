import type { LockSight } from "@holdfast/backends/bench/lock-sight";
import type { Result } from "../harness/figures/outcome.ts";
import type { WorkloadResult } from "../workload/workload-result.ts";
import type { SliceProgress } from "../workload/workload-rounds.ts";
import type { StoredResult } from "./result-store.ts";

/** What the process of a run reads from its standard input. */
export interface RunOrder {
  /** The path of the result. */
  readonly file: string;
  readonly flags: readonly string[];
  /** The names of the user's backends in `flags`, if the page selected only some. */
  readonly sourceIds?: readonly string[];
  /** Enables lock monitoring. */
  readonly isWatched: boolean;
}

/** The state of a run that the page displays. */
export interface RunView {
  /** The id of the run's result. */
  readonly id: string;
  /** `finished`, `stopped` and `failed` are final. */
  readonly phase: "running" | "stopping" | "finished" | "stopped" | "failed";
  readonly variantsBegun: number;
  readonly variantCount: number;
  /** The variant that is being measured; absent before the first. */
  readonly now?: VariantView;
  /** The workload's current slice. */
  readonly slice?: SliceProgress;
  /** The workload's result after its latest round. */
  readonly workload?: WorkloadResult;
  /** The most recent log lines, oldest first. */
  readonly log: readonly string[];
  /** Present if lock monitoring is enabled. */
  readonly locks?: readonly LockSight[];
  /** The number of times the result file has been written. */
  readonly written: number;
  /** The error message of a failed run. */
  readonly why?: string;
}

export interface VariantView {
  readonly scenario: string;
  readonly variant: string;
  /** The number of slices started, including warm-up and control slices. */
  readonly begun: number;
  readonly slices: number;
  /** The strategy that is being measured. */
  readonly strategy: string;
  /** The results of the rounds so far. */
  readonly results: readonly Result[];
}

export function isRunning(run: RunView | undefined): boolean {
  return run?.phase === "running" || run?.phase === "stopping";
}

/** Marks the result of a run that continues. Its file looks like that of an interrupted run. */
export function withRunState(result: StoredResult, run: RunView | undefined): StoredResult {
  if (!isRunning(run) || result.id !== run?.id) return result;
  return { ...result, report: { ...result.report, isRunning: true } };
}

/** Changes whenever the stored results, or their relation to the run, change. */
export function resultsVersionOf(run: RunView | undefined): string {
  return `${run?.id} ${run?.written} ${isRunning(run)}`;
}
