import type { HistoryEvent } from "@holdfast/history";

/** Something that must not happen, and did: a checker's finding in the history, or what a process told. */
export interface Problem {
  /** The checker's name, or one of the run's own rules. */
  readonly rule: string;
  /** Of the lock; empty where it concerns none. */
  readonly name: string;
  readonly message: string;
  /** The events that prove it. */
  readonly events: readonly HistoryEvent[];
}

/** Notes a problem that no history shows. */
export type Blame = (rule: string, message: string) => void;

/** Rules of the run itself; all others are checkers of the history. */
export const runRules: Readonly<Record<string, string>> = {
  background: "a process exited unexpectedly or had an unhandled rejection",
  close: "a process did not exit after closing",
  hang: "a call was still pending long after all faults had healed",
  error: "a call failed with an unexpected error",
  leaks: "data or connections remained after all clients had closed",
  "spurious-loss": "a renewed lock was lost although no fault was active",
  sleep: "a lease was still valid after a suspend that outlasted it",
  untold: "a lease was invalid, but its signal had not aborted",
  footprint:
    "a server had more connections or outstanding requests than the documented limits allow",
  recovery: "a running client could not acquire a lock in time, although a new client could",
  progress: "a new client could not acquire a free lock after all faults had healed",
};
