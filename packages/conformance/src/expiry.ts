import type { CaseContext } from "./case-context.ts";
import { connect, pause } from "./waits.ts";

/** The time allowed after {@link abandon} for a backend that expires locks periodically, on a loaded machine. */
export const EXPIRED_BOUND_MS = 3_000;

/** The time after which a lock with this TTL has expired on the backend, in milliseconds. */
export function expiryMs({ harness }: CaseContext, ttlMs: number): number {
  return ttlMs + (harness.expiryDelayMs ?? 0);
}

/**
 * Acquires the locks and waits until they are due to expire. It does not poll, because a request could delete the
 * expired data that the case needs.
 */
export async function abandon(context: CaseContext, names: readonly string[]): Promise<void> {
  const provider = await context.open();
  await connect(provider);
  let longestMs = 0;
  for (const name of names) {
    const request = context.request(name, { ttlMs: 1_000, renewable: false });
    const { ttlMs } = await context.grant(provider, request);
    longestMs = Math.max(longestMs, ttlMs);
  }
  await pause(expiryMs(context, longestMs));
}
