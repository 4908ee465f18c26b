/** The timeline of one round of the `pause` scenario, in milliseconds since the holder was paused. */
export interface PauseTimeline {
  readonly resumedMs: number;
  /** When the other process acquired the lock, or null if that did not happen during the pause. */
  readonly takenOverMs: number | null;
  /** When the holder's library reported the loss, or null if it never did. */
  readonly toldMs: number | null;
  /** Accepted writes that were later overwritten. */
  readonly lostWrites: number;
}

/** Scenario-specific data in addition to the metrics. */
export interface Details {
  /** `us[i]` is the latency at percentile `percents[i]`, as the median across rounds. */
  readonly latency?: { readonly percents: readonly number[]; readonly us: readonly number[] };
  /** The acquisitions of each contender in all rounds, grouped by process. */
  readonly turns?: readonly number[];
  /** The cycles that ran before the first round. */
  readonly warmUpCycles?: number;
  /** One timeline per round. */
  readonly pauses?: readonly PauseTimeline[];
}
