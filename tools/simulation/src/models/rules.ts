/** The rules of the quorum protocol. A broken variant disables a rule to show that it is needed. */
export interface Rules {
  /** The number of grants that a lease needs. */
  readonly quorum: 1 | 2;
  /** Round two writes the highest token back before the lease begins. */
  readonly writesBack: boolean;
  /** A raise changes only its own holder's lock. */
  readonly raisesOwnLockOnly: boolean;
  /** Unlike a proposal, a raise is not clamped to the member's clock. */
  readonly raisesUnclamped: boolean;
  /** A grant that arrives in round two is raised before it counts. */
  readonly raisesLateGrants: boolean;
  /** A repaired lock does not count as a vote in the renewal that found it missing. */
  readonly repairsAreNoVotes: boolean;
  /** A lock with a token above the lease's does not count as a vote, because it may have had a later holder. */
  readonly refusesSuccessors: boolean;
  /** A member refuses a repair if it has issued a higher token. */
  readonly restoresUnlessOvertaken: boolean;
  /** A member that restarted empty abstains while a lease that it forgot can still be valid. */
  readonly abstains: boolean;
  /** The restart guard is longer than any lease. */
  readonly guardOutlastsLeases: boolean;
  /** The restart guard is longer than the amount by which tokens can be ahead of a member's clock. */
  readonly guardOutlastsClocks: boolean;
  /** A restarted member does not grant an acquire that was sent before the restart. */
  readonly votesAreVerified: boolean;
  /** A release in doubt leaves a tombstone. */
  readonly leavesTombstones: boolean;
  /** The client also releases on members that never responded. */
  readonly releasesSilent: boolean;
  /** A request without a response stays in doubt, regardless of later renewals. */
  readonly doubtStands: boolean;
  /** A failed attempt is released, and its remaining locks expire. */
  readonly releasesFailed: boolean;
  /** A release deletes only its own holder's lock. */
  readonly releasesOwnLockOnly: boolean;
  /** Validity counts from the send, so the lease ends before the key expires on any member. */
  readonly countsFromSend: boolean;
}

/** The real protocol. */
export const RULES: Rules = {
  quorum: 2,
  writesBack: true,
  raisesOwnLockOnly: true,
  raisesUnclamped: true,
  raisesLateGrants: true,
  repairsAreNoVotes: true,
  refusesSuccessors: true,
  restoresUnlessOvertaken: true,
  abstains: true,
  guardOutlastsLeases: true,
  guardOutlastsClocks: true,
  votesAreVerified: true,
  leavesTombstones: true,
  releasesSilent: true,
  doubtStands: true,
  releasesFailed: true,
  releasesOwnLockOnly: true,
  countsFromSend: true,
};
