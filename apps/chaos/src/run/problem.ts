import type { HistoryEvent } from "@holdfast/history";

/** A violation that a checker found in the history, or that a process reported. */
export interface Problem {
  /** The name of a checker, or a key of {@link runRules}. */
  readonly rule: string;
  /** The lock name, or an empty string if no lock is involved. */
  readonly name: string;
  readonly message: string;
  /** The events that show the violation. */
  readonly events: readonly HistoryEvent[];
}

/** Reports a violation that is not visible in the history. */
export type ReportProblem = (rule: string, message: string) => void;

/** Descriptions of the rules that the run checks itself. All other rules are history checkers. */
export const runRules: Readonly<Record<string, string>> = {
  background: "a process exited unexpectedly or had an unhandled rejection",
  close: "a process did not exit after closing",
  hang: "a call was still pending long after all faults had healed",
  error: "a call failed with an unexpected error",
  leaks: "data or connections remained after all clients had closed",
  "spurious-loss": "a lock was reported as lost, and no fault explains the loss",
  sleep: "a lease was still valid after a suspend that outlasted it",
  blocked: "a lease was still valid after its process had hung for blockedMsMax plus the TTL",
  untold: "a lease was invalid, but its signal had not aborted",
  footprint:
    "a server had more connections or outstanding requests than the documented limits allow",
  recovery: "a running client could not acquire a lock in time, although a new client could",
  progress: "a new client could not acquire a free lock after all faults had healed",
};
