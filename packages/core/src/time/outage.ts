import type { Clock } from "./clock.ts";
import { OUTAGE_TIMING } from "./timeouts.ts";

/**
 * Tracks consecutive faults, and slows their retries (G-21).
 *
 * Once faults have continued for a while, each retry waits for the next multiple of one interval on the process's own
 * clock. All retries of the process then leave together and share a connection attempt, however many names and calls
 * wait. Processes differ in their clock's origin, so their rounds do not coincide.
 */
export class Outage {
  readonly #clock: Clock;
  readonly #delayMsMax: number;
  #firstFaultAtMs = 0;
  #lastFaultAtMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock, delayMsMax: number = Number.POSITIVE_INFINITY) {
    this.#clock = clock;
    this.#delayMsMax = delayMsMax;
  }

  /** True if faults have continued for longer than a stale route or a dead connection can explain. */
  get isLasting(): boolean {
    const lastedMs = this.#lastFaultAtMs - this.#firstFaultAtMs;
    return lastedMs >= OUTAGE_TIMING.promptMs && !this.#isQuiet(this.#clock.monotonicMs());
  }

  recordFault(): void {
    const nowMs = this.#clock.monotonicMs();
    if (this.#isQuiet(nowMs)) this.#firstFaultAtMs = nowMs;
    this.#lastFaultAtMs = nowMs;
  }

  end(): void {
    this.#lastFaultAtMs = Number.NEGATIVE_INFINITY;
  }

  /** Extends `delayMs` to the next round of retries, within the maximum delay. */
  untilRoundMs(delayMs: number): number {
    const { roundMs } = OUTAGE_TIMING;
    const nowMs = this.#clock.monotonicMs();
    const untilMs = Math.ceil((nowMs + delayMs) / roundMs) * roundMs - nowMs;
    return Math.max(delayMs, Math.min(untilMs, this.#delayMsMax));
  }

  /** The delay of a wait that starts during the outage: until the next round, unless that takes half of its timeout. */
  firstDelayMs(waitMs: number = Number.POSITIVE_INFINITY): number {
    return Math.min(this.untilRoundMs(0), waitMs / 2);
  }

  #isQuiet(nowMs: number): boolean {
    return nowMs - this.#lastFaultAtMs > OUTAGE_TIMING.quietMs;
  }
}

/**
 * Slows the retries of one operation. Two kinds of faults count: those in `shared`, so that a new operation does not
 * start afresh, and its own. A response does not end the latter, because a server can serve reads or other names while
 * it fails this operation.
 */
export class FaultBackoff {
  readonly #shared: Outage;
  readonly #own: Outage;

  constructor(clock: Clock, shared: Outage) {
    this.#shared = shared;
    this.#own = new Outage(clock);
  }

  /** Records a fault, and returns the delay before its retry, which is at least `delayMs`. */
  nextMs(delayMs: number): number {
    this.#own.recordFault();
    const isLasting = this.#own.isLasting || this.#shared.isLasting;
    return isLasting ? this.#shared.untilRoundMs(delayMs) : delayMs;
  }
}
