import type { Clock, Timer } from "@holdfast/core";

/** The event loop polls for I/O between two ticks, which is enough to send a query and read its reply. */
const TICK_COUNT = 3;

/**
 * Starts a timeout for replies that commands can do without. A patient timer would last for seconds on a busy event
 * loop, and delay renewals for that long. This one lasts for only a few iterations of a blocked loop.
 */
export function startBriefTimer(clock: Clock, delayMs: number, callback: () => void): Timer {
  let timer: Timer;
  const tick = (remainingCount: number): void => {
    const onTick = remainingCount > 1 ? () => tick(remainingCount - 1) : callback;
    timer = clock.setTimer(Math.ceil(delayMs / TICK_COUNT), onTick);
  };
  tick(TICK_COUNT);
  return { cancel: () => timer.cancel() };
}
