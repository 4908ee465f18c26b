import { ChurnSet } from "../../support/churn-map.ts";
import type { Clock } from "../../time/clock.ts";
import { WakeTimer } from "../../time/wake-timer.ts";

/** The owner of a timer that has not been started yet. */
interface Deferred {
  startTimer(): void;
}

/**
 * Lets a call for a free lock end without a timer of its own. One timer stands in for those of all calls that await their
 * first response. When it fires, each of them starts its own, for the time that it has left.
 */
export class DeferredTimers {
  readonly #pending = new ChurnSet<Deferred>();
  readonly #timer: WakeTimer;

  constructor(clock: Clock) {
    this.#timer = new WakeTimer(clock, () => {
      for (const deferred of [...this.#pending]) deferred.startTimer();
    });
  }

  /** Calls `startTimer` at the monotonic time `atMs` or earlier, unless {@link delete} comes first. */
  add(deferred: Deferred, atMs: number): void {
    this.#pending.add(deferred);
    this.#timer.keepAlive(true);
    this.#timer.wakeBy(atMs);
  }

  delete(deferred: Deferred): void {
    this.#pending.delete(deferred);
    if (this.#pending.size === 0) this.#timer.keepAlive(false);
  }

  stop(): void {
    this.#timer.cancel();
  }
}
