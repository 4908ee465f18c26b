import timers from "node:timers";
import { type Clock, systemClock } from "@holdfast/core";

/** Captured at import, so that fake timers installed by a test do not delay lock calls. */
const { setImmediate } = timers;

/**
 * Runs `callback` after the timers and I/O callbacks of this event loop iteration. A custom clock schedules the
 * callback itself, so that a simulation stays deterministic.
 */
export function atEndOfIteration(clock: Clock, callback: () => void): void {
  if (clock === systemClock) setImmediate(callback);
  else clock.setTimer(0, callback);
}
