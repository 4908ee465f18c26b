import type { BackendFacts } from "./possession.ts";

/** The bounds that a run must meet, in milliseconds. An omitted bound is not checked. */
export interface CheckOptions extends BackendFacts {
  /** The longest wait for a free lock, regardless of how it became free. */
  readonly wakeUpMs?: number;
  /** The longest time for which later shared requests may overtake a waiter. */
  readonly turnMs?: number;
  /** The longest time from a release until an existing waiter acquires the lock. */
  readonly handOffMs?: number;
  /**
   * The longest time from the expiry of a crashed holder's TTL or session until an existing waiter acquires the lock.
   */
  readonly crashHandOffMs?: number;
  /** The longest time from a lease's deadline, or a refused renewal, until the holder is notified of the loss. */
  readonly noticeMs?: number;
  /** An acquire must succeed if the lock has been free for this long. */
  readonly availableMs?: number;
  /** Requires FIFO order among waiters. Default: false. */
  readonly fair?: boolean;
  /** Resources that remained after the run, in addition to the `leftover` events. */
  readonly leftovers?: readonly string[];
  /** The step limit of the linearizability search, per lock name. Default: 200,000. */
  readonly stepsMax?: number;
}
