import type { RenewOutcome, RenewRequest } from "./provider.ts";

/** The schedule of a covered lock. All times are values of `clock.monotonicMs()`. */
export interface StandbySchedule {
  /** When the standby renews the lock, unless core has renewed it by then. */
  readonly dueAtMs: number;
  /** When the validity that core knows of ends. */
  readonly expiresAtMs: number;
  /** The standby sends no renewal after this time. */
  readonly untilMs: number;
}

/** A renewal or a loss that the standby has observed. */
export interface StandbyReport {
  readonly outcome: RenewOutcome;
  /** When the standby observed it, as a value of `clock.monotonicMs()`. */
  readonly atMs: number;
  /** True if the standby sent the renewal, and false for a renewal by core or a loss notification. */
  readonly isStandby: boolean;
}

/**
 * Renews locks from another thread while core's event loop is blocked. `connectLocks` provides one for `blockedMsMax`,
 * so an adapter need not implement it. Every method takes effect synchronously and never calls back into core.
 */
export interface Standby {
  /** Starts to cover a held lock, or replaces its `untilMs`. */
  cover(request: RenewRequest, schedule: StandbySchedule): void;
  /** Stops covering a lock and discards its reports. The provider's `release` does the same. */
  uncover(holderId: string): void;
  /** Returns the new reports of a covered lock, oldest first, or undefined if there are none. */
  takeReports(holderId: string): readonly StandbyReport[] | undefined;
}
