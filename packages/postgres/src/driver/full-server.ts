import { type Clock, LockError, type Random } from "@holdfast/core";
import { faultError } from "@holdfast/core/provider";
import { TOO_MANY_CONNECTIONS } from "../protocol/classify-error.ts";

const DELAY_MS_MIN = 250;
const DELAY_MS_MAX = 4_000;

/** Backs off while the server has no free connection, because it starts a process for every attempt that it rejects. */
export class FullServer {
  readonly #clock: Clock;
  readonly #random: Random;
  #delayMs = 0;
  #retryAtMs = Number.NEGATIVE_INFINITY;

  constructor({ clock, random }: { readonly clock: Clock; readonly random: Random }) {
    this.#clock = clock;
    this.#random = random;
  }

  /** Whether the server rejected the latest connection attempt because it was full. */
  get isFull(): boolean {
    return this.#delayMs > 0;
  }

  /** Whether a connection that is not essential should not be attempted yet. */
  get isBackingOff(): boolean {
    return this.isFull && this.#clock.monotonicMs() < this.#retryAtMs;
  }

  connected(): void {
    this.#delayMs = 0;
  }

  /** Returns the error to report. If the server was full, it carries the delay before the next attempt. */
  failed(error: unknown): unknown {
    if (!LockError.is(error) || Object(error.cause).code !== TOO_MANY_CONNECTIONS.reason) {
      this.#delayMs = 0;
      return error;
    }
    this.#delayMs = Math.min(DELAY_MS_MAX, Math.max(DELAY_MS_MIN, 2 * this.#delayMs));
    const retryAfterMs = Math.round(this.#delayMs * (1 - this.#random.fraction() / 2));
    this.#retryAtMs = this.#clock.monotonicMs() + retryAfterMs;
    return faultError("postgres", { ...TOO_MANY_CONNECTIONS, retryAfterMs });
  }
}
