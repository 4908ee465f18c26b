import type { MemorySample } from "./memory-sample.ts";

/** The parameters of the process under test. */
export interface SoakTask {
  readonly backend: string;
  readonly url: string;
  /** The minimum number of acquire-release cycles. */
  readonly cycleCount: number;
  /** The number of concurrent callers. */
  readonly callerCount: number;
  /** The number of memory samples, spaced evenly over the cycles after the warm-up. */
  readonly sampleCount: number;
  /** How long to wait for closed resources to disappear. */
  readonly settleMsMax: number;
}

/** From the parent to the process under test. */
export type SoakCommand =
  | { readonly kind: "begin"; readonly task: SoakTask }
  /** Stop early and report partial results. */
  | { readonly kind: "stop" }
  /** The servers have been checked for leftovers, so the process may exit. */
  | { readonly kind: "exit" };

/** From the process under test to its parent. */
export type SoakEvent =
  | { readonly kind: "progress"; readonly cycles: number }
  /** All clients are closed, but the process is still running. */
  | { readonly kind: "closed"; readonly measurements: SoakMeasurements }
  | { readonly kind: "failed"; readonly why: string };

/** The measurements of the process under test. */
export interface SoakMeasurements extends OperationCounts {
  readonly samples: readonly MemorySample[];
  /** The time spent in cycles, excluding memory sampling, connecting and closing. */
  readonly seconds: number;
  /** Descriptions of the resources that remained after all clients were closed. */
  readonly leftovers: readonly string[];
}

export interface OperationCounts {
  /** Acquires that were granted and released. */
  readonly cycles: number;
  /** Leases granted by the server. */
  readonly serverCycles: number;
  /** Leases handed off between callers in the process, without a server command. */
  readonly localCycles: number;
  /** Waits that timed out or were aborted. */
  readonly withdrawn: number;
  readonly renewals: number;
  /** Other failed calls by error code. A few are normal on a busy machine. */
  readonly faults: Readonly<Record<string, number>>;
}
