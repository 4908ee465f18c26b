import type { Crowd } from "@holdfast/backends/chaos/fleet";
import type { Kind } from "../subject.ts";
import type { WorkerPlan } from "./worker-plan.ts";

/** From the conductor to a worker. */
export type WorkerCommand =
  | { readonly kind: "begin"; readonly plan: WorkerPlan }
  | { readonly kind: "stall" | "block"; readonly ms: number }
  | { readonly kind: "abort" }
  /** Starts or ends a calm period, in which callers avoid operations with uncertain outcomes. */
  | { readonly kind: "calm"; readonly isCalm: boolean }
  /** Stops or resumes the workload. The clients stay open. */
  | { readonly kind: "idle"; readonly isIdle: boolean }
  /** Makes the worker kill itself as soon as it holds a lock. */
  | { readonly kind: "die" }
  /** Checks G-15, and then reports `recovery-checked`. */
  | { readonly kind: "check-recovery"; readonly recoveryMs: number }
  | { readonly kind: "gather"; readonly crowd: Crowd }
  | { readonly kind: "shift-wall-clock"; readonly ms: number }
  | { readonly kind: "suspend"; readonly ms: number }
  | { readonly kind: "ticket"; readonly ticket: Ticket };

/** From a worker to the conductor. */
export type WorkerReport =
  /** The clients have connected and the workload has started. */
  | { readonly kind: "ready" }
  /** A violation. */
  | { readonly kind: "problem"; readonly rule: string; readonly message: string }
  | { readonly kind: "recovery-checked" }
  /** A detached lock for another process to adopt. */
  | { readonly kind: "ticket"; readonly ticket: Ticket };

/** A detached lock in transit between processes. */
export interface Ticket {
  readonly name: string;
  readonly ttlMs: number;
  readonly kind: Kind;
  readonly ticket: unknown;
}

/** The suffix of an acquire event's `detail` if the lock is not renewed automatically. */
export const NOT_RENEWED = "not renewed";

/** The worker had an unhandled rejection or an uncaught exception. */
export const BACKGROUND_EXIT_CODE = 70;
/** The worker closed all its clients, but a leaked resource kept it alive. */
export const LEFTOVER_EXIT_CODE = 71;
/** The worker could not connect, because a server was down and the library does not retry. */
export const UNCONNECTED_EXIT_CODE = 72;
