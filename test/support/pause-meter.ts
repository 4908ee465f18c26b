// Tests can replace the global timers and clock, and `open-handles.ts` clears every timer that the globals created.
import { clearInterval, setInterval } from "node:timers";

const TICK_MS = 50;
const now = performance.now.bind(performance);

/** Measures the longest time for which the event loop did not run. Synchronous work counts as a pause too. */
export class PauseMeter {
  readonly #timer = setInterval(() => this.#tick(), TICK_MS).unref();
  #tickedAtMs = now();
  #longestMs = 0;

  /** Ends the measurement, and returns the longest timer lag in whole milliseconds. */
  stop(): number {
    clearInterval(this.#timer);
    this.#tick();
    return Math.round(this.#longestMs);
  }

  #tick(): void {
    const nowMs = now();
    this.#longestMs = Math.max(this.#longestMs, nowMs - this.#tickedAtMs - TICK_MS);
    this.#tickedAtMs = nowMs;
  }
}
