import type { HistoryEvent } from "./history-event.ts";

/** A part of a history that no correct lock can produce. */
export interface Violation {
  readonly checker: CheckerName;
  /** The lock name. Empty if the violation concerns no lock. */
  readonly name: string;
  readonly message: string;
  /** The events that prove the violation, sorted by time. */
  readonly events: readonly HistoryEvent[];
}

export type CheckerName =
  | "exclusion"
  | "fencing-order"
  | "fenced-resource"
  | "ownership"
  | "lost-wake-up"
  | "hand-off"
  | "crash-hand-off"
  | "fifo"
  | "loss-told"
  | "availability"
  | "termination"
  | "leaks"
  | "linearizability";
