/*
 * Time for a service whose updates cannot read its clock, but whose responses carry an HTTP `Date` header.
 *
 * Let T be the fastest clock among the service's front ends. A header is truncated to seconds and may come from a slower
 * front end, so `Date <= T < Date + padMs` when the response is produced. Stamps are lower bounds of T, so no client
 * ends a lease before T reaches its stored expiry. The header of a write's response gives an upper bound of T at the
 * time of sending, and therefore the least time that the lease has left. The client's wall clock is never read.
 */
import { checkInteger } from "../../support/validation.ts";
import { type Clock, systemClock } from "../../time/clock.ts";

const DATE_RESOLUTION_MS = 1_000;
/** The client's monotonic clock may run 0.1% faster than the service's clock. */
const RATE = 0.999;

/** The options of a {@link TimeBound}. */
export interface TimeBoundOptions {
  /**
   * The largest difference between the clocks of the service's front ends, in milliseconds (0 to 60,000). A lease that
   * is not released ends this much later. Default: 1,000.
   */
  readonly skewMs?: number;
  /** The time source. Pass the same object to `leaseTable`. Default: the system clock. */
  readonly clock?: Clock;
  /** The provider's name. If set, the first `Date` that contradicts `skewMs` emits a process warning. Default: none. */
  readonly name?: string;
}

/** A lower bound of a service's time, derived from the `Date` headers of its responses. */
export class TimeBound {
  /** How much longer than its TTL a lease is stored, in milliseconds. */
  readonly padMs: number;
  readonly #clock: Clock;
  /** Undefined once the warning has been emitted. */
  #nameToWarn: string | undefined;
  #best: { readonly dateMs: number; readonly receivedAtMs: number } | undefined;

  /** @throws `TypeError` or `RangeError` if `skewMs` is invalid. */
  constructor({ skewMs = 1_000, clock = systemClock, name }: TimeBoundOptions = {}) {
    checkInteger(skewMs, "skewMs", { min: 0, max: 60_000 });
    this.padMs = DATE_RESOLUTION_MS + skewMs;
    this.#clock = clock;
    this.#nameToWarn = name;
  }

  /**
   * Call this before sending a request, and pass the response's `Date` header to the returned function. That function
   * returns the header in milliseconds since the epoch, or undefined if it is missing or invalid.
   */
  startRequest(): (dateHeader: string | null | undefined) => number | undefined {
    const sentAtMs = this.#clock.monotonicMs();
    return (dateHeader) => {
      // biome-ignore lint/style/noRestrictedGlobals: this parses a header and reads no clock
      const dateMs = new Date(dateHeader ?? "").getTime();
      if (Number.isNaN(dateMs)) return undefined;
      const receivedAtMs = this.#clock.monotonicMs();
      const hasClockMovedBack = this.#lowerMs(sentAtMs) >= dateMs + this.padMs;
      if (hasClockMovedBack) this.#warnOfSkew(this.#lowerMs(sentAtMs) - dateMs);
      if (hasClockMovedBack || dateMs > this.#lowerMs(receivedAtMs)) {
        this.#best = { dateMs, receivedAtMs };
      }
      return dateMs;
    };
  }

  /**
   * A time that the service's clock has reached, in microseconds since the epoch.
   *
   * @throws `Error` if no response has had a `Date` header.
   */
  nowUs(): number {
    if (this.#best === undefined) throw new Error("the server's responses have no Date header");
    return Math.floor(this.#lowerMs(this.#clock.monotonicMs()) * 1_000);
  }

  #warnOfSkew(behindMs: number): void {
    if (this.#nameToWarn === undefined) return;
    const message =
      `${this.#nameToWarn}: the time of a response is about ${Math.round(behindMs / 1_000)} s behind an earlier response. ` +
      "Clocks that differ by more than skewMs can cause two holders; raise skewMs, or synchronize the servers' clocks";
    this.#nameToWarn = undefined;
    process.emitWarning(message, { type: "HoldfastWarning", code: "HOLDFAST_CLOCK_SKEW" });
  }

  #lowerMs(atMs: number): number {
    if (this.#best === undefined) return Number.NEGATIVE_INFINITY;
    return this.#best.dateMs + (atMs - this.#best.receivedAtMs) * RATE;
  }
}
