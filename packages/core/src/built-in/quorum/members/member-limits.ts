import type { Clock, Timer } from "../../../time/clock.ts";
import { startPatientTimer } from "../../../time/patient-timer.ts";
import { TimeLimit } from "../../../time/time-limit.ts";

/**
 * Timeouts for requests to members. Most programs use one TTL and therefore one timeout, so
 * requests with the first timeout seen share a timer.
 */
export class MemberLimits {
  readonly #clock: Clock;
  readonly #options: { readonly ref?: boolean };
  #shared: TimeLimit | undefined;

  constructor(clock: Clock, options: { readonly ref?: boolean } = {}) {
    this.#clock = clock;
    this.#options = options;
  }

  /** Calls `onEnd` after `limitMs`, unless the returned timer is cancelled. */
  start(limitMs: number, onEnd: () => void): Timer {
    this.#shared ??= new TimeLimit(this.#clock, limitMs, this.#options);
    if (limitMs === this.#shared.limitMs) return this.#shared.start(onEnd);
    return startPatientTimer(this.#clock, limitMs, onEnd, this.#options);
  }

  /** Settles like `reply` or, after `limitMs`, with the value that `late` returns or the error that it throws. */
  async within<Value>(limitMs: number, reply: Promise<Value>, late: () => Value): Promise<Value> {
    const limit = new TimeLimit(this.#clock, limitMs, this.#options);
    try {
      return await limit.within(reply, late);
    } finally {
      limit.stop();
    }
  }

  /** Stops the shared timer. */
  stop(): void {
    this.#shared?.stop();
  }
}
