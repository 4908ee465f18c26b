import type { ResultKey } from "../../harness/figures/outcome.ts";
import type { Spread } from "../../harness/figures/spread.ts";

export type Comparison = "at most" | "at least" | "exactly";

/** One performance target from `gates.ts`. */
export interface GateRow extends ResultKey {
  /** `T<section>.<row>`, such as `T2.1`. */
  readonly id: string;
  /** A description for reports. */
  readonly text: string;
  readonly metric: string;
  readonly comparison: Comparison;
  readonly must: number;
  /** Only in older results: the divisor of the metric. */
  readonly dividedBy?: unknown;
}

/** `too noisy` occurs only in older results, which also had targets for time ratios. */
export type Verdict = "holds" | "misses" | "too noisy" | "not measured";

/** A target and its verdict in one run. */
export interface Judgement {
  readonly row: GateRow;
  readonly verdict: Verdict;
  /** Why the target was not measured, or why the measurement failed. */
  readonly why?: string;
  /** The median and range across rounds. */
  readonly measured?: Spread;
  /** Only in older results: the baseline strategy of a ratio. */
  readonly divisor?: string;
}

export function isNothingMeasured(judgements: readonly Judgement[]): boolean {
  return judgements.every(({ verdict }) => verdict === "not measured");
}

/** The gate fails if a target is missed or no target was measured. */
export function hasGateFailed(judgements: readonly Judgement[]): boolean {
  return isNothingMeasured(judgements) || judgements.some(({ verdict }) => verdict === "misses");
}
