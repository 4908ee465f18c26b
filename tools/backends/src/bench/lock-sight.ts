/** The state of one lock in one benchmark process, for live monitoring. */
export interface LockSight {
  readonly name: string;
  readonly strategy: string;
  /** The number of the run's calls that are waiting for the lock. */
  readonly waiting: number;
  /** The number of the run's leases on the lock. */
  readonly holding: number;
  /** The result of the strategy's `inspect`, if it has one. */
  readonly state?: LockSightState;
}

export interface LockSightState {
  readonly held: boolean;
  /** The description that the holder supplied. */
  readonly description?: string;
  /** A decimal string. */
  readonly fencingToken?: string;
  readonly remainingMs?: number;
  /** The length of the backend's queue, if it has one. */
  readonly waiters?: number;
}
