/**
 * The type of an event.
 *
 * A call has an `invoke` event, followed by one of the other phases:
 * - `acquire`: `ok` is the grant, with its token and validity. `fail` means that it certainly had no effect; `detail`
 *   is `aborted` if the caller cancelled it.
 * - `renew`: `ok` has the new validity. `fail` means that the backend reported the lock as lost.
 * - `release`: `ok` freed the lock, subject to `minHoldMs`. `fail` means that the lock was already lost.
 * - `write`: increments the protected counter, using the holder's token. `fail` means that the counter rejected it.
 * - `read`: `ok` has the counter in `value`.
 *
 * A notification is a single `ok` event:
 * - `wait`: the acquire is now in the backend's queue.
 * - `lost`: the holder was notified of a loss, by its signal or by `assertValid`.
 * - `crash`: the process is about to be killed.
 * - `pause`, `resume`: the process is paused or resumed.
 * - `fault`, `heal`: an injected fault begins or ends. `hold` identifies the fault, and `detail` is its kind.
 * - `leftover`: the resource in `detail` remained after the run.
 */
export type Operation = (typeof operations)[number];

/** `invoke` is recorded before a call is sent. One other phase follows, unless the caller crashes. */
export type Phase = (typeof phases)[number];

export const operations = [
  "acquire",
  "renew",
  "release",
  "write",
  "read",
  "wait",
  "lost",
  "crash",
  "pause",
  "resume",
  "fault",
  "heal",
  "leftover",
] as const;

export const phases = ["invoke", "ok", "fail", "unknown"] as const;

/** An event, stored as one JSON line. */
export interface HistoryEvent {
  /** Whole nanoseconds since the base of the run, on one clock for all processes. */
  readonly atNs: number;
  readonly process: string;
  readonly client: string;
  /** Identifies one acquisition, from its request to its end. It is unique within a history. */
  readonly hold: string;
  /** The lock name. Empty if the event concerns no lock. */
  readonly name: string;
  readonly operation: Operation;
  readonly phase: Phase;
  /** Fencing token in decimal digits. */
  readonly token?: string;
  /** On the `invoke` of an acquire: the requested TTL. Without it, checkers never assume that the lock expired. */
  readonly ttlMs?: number;
  /** On the `invoke` of an acquire: its timeout. Omitted for a single attempt, and for a wait without a timeout. */
  readonly waitMs?: number;
  /** On the `invoke` of an acquire: the time from the grant for which the lock stays held, even if released earlier. */
  readonly minHoldMs?: number;
  /** On the `invoke` of a shared acquire: the number of permits to take. Omitted for an exclusive lock. */
  readonly units?: number;
  /** On the `invoke` of a shared acquire: the semaphore's capacity. Omitted for a read lock. */
  readonly atMost?: number;
  /** On the `invoke` of an acquire: the number of names in the set that one call requests together with this name. */
  readonly setSize?: number;
  /** The lease's deadline, on the same clock as `atNs`. */
  readonly validUntilNs?: number;
  /** The result of a read. */
  readonly value?: number;
  /** Text for reports, such as the kind of a fault or an error code. */
  readonly detail?: string;
}
