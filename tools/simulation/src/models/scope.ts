/** The bounds of one exhaustive exploration. */
export interface Scope {
  /** The number of attempts (1 to 3), which can overlap. Each represents a client or a retry. */
  readonly attempts: number;
  /**
   * Whether a proposal can exceed all earlier tokens, as it does with accurate clocks. Lower proposals are always
   * explored.
   */
  readonly proposesAhead: boolean;
  /** The initial fence counters of the three members, left by earlier failed attempts. */
  readonly fences: readonly [number, number, number];
  /** The number of renewals per lease. */
  readonly renewals: number;
  /** The total number of member restarts with data loss. */
  readonly restarts: number;
  /** The number of client crashes. */
  readonly crashes: number;
  /** The number of acquires that a driver resends after reconnecting. */
  readonly copies: number;
  /** The number of locks that an operator or an eviction deletes. */
  readonly deletions: number;
}

/** The base scope, in which the only faults are lost, delayed and reordered messages. */
export const QUIET: Scope = {
  attempts: 2,
  proposesAhead: true,
  fences: [0, 0, 0],
  renewals: 0,
  restarts: 0,
  crashes: 0,
  copies: 0,
  deletions: 0,
};
