/**
 * The faults that a scenario can inject.
 *
 * - `pause`: a client is paused for longer than the TTL.
 * - `crash`: a client is killed.
 * - `lose-replies`: responses to a client are dropped temporarily.
 * - `hold-requests`: a client's requests are delayed.
 * - `hold-some`: half of a client's requests are delayed, so later requests overtake them.
 * - `cut-off`: one member is partitioned from one client temporarily.
 * - `restart`: a member restarts without its data.
 * - `clock-jump`: a client's wall clock is set back by an hour.
 */
export type Fault = (typeof faults)[number];

export const faults = [
  "pause",
  "crash",
  "lose-replies",
  "hold-requests",
  "hold-some",
  "cut-off",
  "restart",
  "clock-jump",
] as const;

export interface Scenario {
  readonly members: number;
  readonly clients: number;
  readonly names: number;
  /** The number of locks that each client acquires. */
  readonly rounds: number;
  readonly ttlMs: number;
  /** Each entry injects one fault, so a kind can appear several times. */
  readonly faults: readonly Fault[];
}
