import { setTimeout as sleep } from "node:timers/promises";

const POLL_INTERVAL_MS = 5;
/** Longer waits poll less often, because many conditions open a connection or start a process. */
const POLL_INTERVAL_MS_MAX = 25;
const POLL_SHARE_OF_WAIT = 0.05;
const TIMEOUT_MS_DEFAULT = 30_000;

/**
 * Polls `condition` every few milliseconds until it is true, and rejects after `timeoutMs` (default: 30,000).
 *
 * Calls never overlap. If `condition` throws, the promise rejects immediately.
 */
export async function until(
  what: string,
  condition: () => boolean | Promise<boolean>,
  timeoutMs: number = TIMEOUT_MS_DEFAULT,
): Promise<void> {
  const startedAtMs = performance.now();
  for (;;) {
    // The last check starts after the timeout, so a stall of this process cannot hide a condition that holds.
    const isLast = performance.now() - startedAtMs > timeoutMs;
    if (await condition()) return;
    if (isLast) break;
    const backoffMs = (performance.now() - startedAtMs) * POLL_SHARE_OF_WAIT;
    await sleep(Math.min(POLL_INTERVAL_MS + backoffMs, POLL_INTERVAL_MS_MAX));
  }
  throw new Error(`Timed out after ${timeoutMs} ms waiting until ${what}`);
}
