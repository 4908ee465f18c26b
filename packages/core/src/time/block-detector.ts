import type { Clock, Timer } from "./clock.ts";
import { startPatientTimer } from "./patient-timer.ts";

/** The number of consecutive blocks after which a request is no longer repeated. Each may be another caller's job. */
export const BLOCK_COUNT_MAX = 1_000;

/** Distinguishes a response that a blocked event loop has delayed from a response that the server has delayed. */
export class BlockDetector {
  readonly #clock: Clock;
  readonly #dueAtMs: number;
  readonly #timer: Timer;
  #hasFired = false;

  /** Create it when the request is sent. A delay of less than `delayMs` is attributed to neither. */
  constructor(clock: Clock, delayMs: number) {
    this.#clock = clock;
    this.#dueAtMs = clock.monotonicMs() + delayMs;
    const onFire = (): void => {
      this.#hasFired = true;
    };
    this.#timer = startPatientTimer(clock, delayMs, onFire, { ref: false });
  }

  /** Call it when the response is read. True if the delay has passed, but the event loop did not run for that long. */
  stop(): boolean {
    this.#timer.cancel();
    return !this.#hasFired && this.#clock.monotonicMs() > this.#dueAtMs;
  }
}
