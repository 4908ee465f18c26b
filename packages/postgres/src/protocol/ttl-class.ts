/** The minimum TTL. Below it, a slow client cannot be distinguished from a dead one. */
export const TTL_MS_MIN = 1_000;
/** The maximum TTL: 2^17 seconds, about 36 hours. */
export const TTL_MS_MAX = 131_072_000;

/**
 * Rounds a TTL up to a power of two seconds, in milliseconds. A session has one set of timeouts, so
 * rounding lets locks with similar TTLs share a session.
 */
export function ttlClassMs(ttlMs: number): number {
  let classMs = TTL_MS_MIN;
  while (classMs < ttlMs) classMs *= 2;
  return classMs;
}
