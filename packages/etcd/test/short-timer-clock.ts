import { type Clock, systemClock } from "@holdfast/core";

export interface ShortTimerClock extends Clock {
  /** A timer that is set with a longer delay never fires. */
  delayMsMax: number;
}

/**
 * A clock that fires only short timers. By default, it suppresses the polls of a waiter with a TTL of 16 seconds or
 * more, which would otherwise make up for a missing watch event after about 5 seconds.
 */
export function shortTimerClock(): ShortTimerClock {
  const clock: ShortTimerClock = {
    ...systemClock,
    delayMsMax: 3_000,
    setTimer: (delayMs, callback, options) =>
      delayMs > clock.delayMsMax
        ? { cancel: () => undefined }
        : systemClock.setTimer(delayMs, callback, options),
  };
  return clock;
}
