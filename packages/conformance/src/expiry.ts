import type { CaseContext } from "./case-context.ts";

/** The time after which a lock with this TTL has expired on the backend, in milliseconds. */
export function expiryMs({ harness }: CaseContext, ttlMs: number): number {
  return ttlMs + (harness.expiryDelayMs ?? 0);
}
