import { type Random, systemRandom } from "../support/random.ts";
import { checkInteger } from "../support/validation.ts";
import { type Clock, systemClock } from "../time/clock.ts";

/** The settings that every adapter for a server has. */
export interface ConnectionSettings {
  /** The time limit for one request, in milliseconds. */
  readonly commandTimeoutMs: number;
  /** The time limit for opening a connection, in milliseconds. */
  readonly connectTimeoutMs: number;
  /** The source of time and timers. */
  readonly clock: Clock;
  /** The source of jitter and IDs. */
  readonly random: Random;
}

const TIMEOUT_MS_RANGE = { min: 10, max: 60_000 };
const CONNECT_TIMEOUT_MS = 10_000;

/**
 * Validates an adapter's timeouts, clock and random source, and applies their defaults. Timeouts range from 10 to
 * 60,000 ms. Without a default of its own, `connectTimeoutMs` is the greater of 10,000 and `commandTimeoutMs`.
 *
 * @example
 * ```ts
 * const { commandTimeoutMs, clock } = connectionSettings(options, { commandTimeoutMs: 1_000 });
 * ```
 * @throws {TypeError} If an option has the wrong type.
 * @throws {RangeError} If a timeout is out of range.
 */
export function connectionSettings(
  options: Partial<ConnectionSettings>,
  defaults: { readonly commandTimeoutMs: number; readonly connectTimeoutMs?: number },
): ConnectionSettings {
  const { commandTimeoutMs = defaults.commandTimeoutMs } = options;
  checkInteger(commandTimeoutMs, "commandTimeoutMs", TIMEOUT_MS_RANGE);
  const {
    connectTimeoutMs = defaults.connectTimeoutMs ?? Math.max(CONNECT_TIMEOUT_MS, commandTimeoutMs),
  } = options;
  checkInteger(connectTimeoutMs, "connectTimeoutMs", TIMEOUT_MS_RANGE);
  const clock = options.clock ?? systemClock;
  const random = options.random ?? systemRandom;
  if (typeof clock.monotonicMs !== "function") throw new TypeError("clock must be a Clock");
  // Some adapters use only one of the two methods.
  if (typeof (random.fraction ?? random.holderId) !== "function") {
    throw new TypeError("random must be a Random");
  }
  return { commandTimeoutMs, connectTimeoutMs, clock, random };
}
