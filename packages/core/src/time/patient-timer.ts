import type { Clock, Timer } from "./clock.ts";
import { SliceTimer } from "./slice-timer.ts";
import { SLICE_COUNTS } from "./timeouts.ts";

/**
 * Starts a response timeout that does not count the time for which the event loop is blocked. Takes the arguments of
 * `clock.setTimer`.
 *
 * A block of any length counts as about 1/32 of `delayMs` at most, so the timer also fires on a loop that is always
 * blocked. Responses that arrived during a block are read first.
 *
 * Not for new code: this helper is exported for Holdfast's own packages.
 *
 * @example
 * ```ts
 * const timer = startPatientTimer(clock, 2_000, () => socket.destroy());
 * socket.once("data", () => timer.cancel());
 * ```
 */
export function startPatientTimer(
  clock: Clock,
  ...[delayMs, callback, options]: Parameters<Clock["setTimer"]>
): Timer {
  const timer = new SliceTimer(clock, delayMs / SLICE_COUNTS.connecting, (unblockedMs) => {
    if (unblockedMs >= endsAtMs) callback();
    else timer.set(endsAtMs);
  });
  const endsAtMs = timer.unblockedMs() + delayMs;
  timer.keepAlive(options?.ref ?? true);
  timer.set(endsAtMs);
  return timer;
}
