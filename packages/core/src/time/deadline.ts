/** The part of the TTL that a holder leaves unused, so that its lease ends before the lock expires on the backend. */
export interface SafetyAllowance {
  /** Allowance for clock drift, in milliseconds. Default: 1% of the validity plus 2 ms. */
  readonly driftMs?: number | undefined;
  /** Allowance for late timers, in milliseconds. Default: 1% of the validity, at least 5 ms. */
  readonly marginMs?: number | undefined;
}

/**
 * Returns the time at which a holder must stop relying on its lock: `sentAt + valid − drift − margin`. It counts from
 * before the request was sent, so network delay can only shorten the lease. A grant received by hand-off can be valid
 * for less than the TTL; the default allowances shrink with it.
 *
 * The drift formula comes from Redlock (https://redis.io/docs/latest/develop/use/patterns/distributed-locks/).
 *
 * Not for new code: this helper is exported for Holdfast's own packages.
 *
 * @example
 * ```ts
 * deadlineMs(0, { validMs: 10_000, ttlMs: 10_000 }); // 9_798
 * ```
 */
export function deadlineMs(
  sentAtMs: number,
  { validMs, ttlMs }: { readonly validMs: number; readonly ttlMs: number },
  allowance: SafetyAllowance = {},
): number {
  const countedMs = Math.min(validMs, ttlMs);
  // Clocks drift for the whole validity, which exceeds the TTL if the lock is on a longer session or etcd lease.
  const driftingMs = Number.isFinite(validMs) ? validMs : ttlMs;
  const driftMs = allowance.driftMs ?? driftingMs * 0.01 + 2;
  const marginMs = allowance.marginMs ?? Math.max(5, countedMs * 0.01);
  return sentAtMs + validMs - driftMs - marginMs;
}

/**
 * Returns the validity that a lease needs when it starts (G-16): half of its TTL, plus a reserve for its delivery to the
 * caller. It is lower only if the user's allowances leave too little of the TTL.
 */
export function initialValidityMs(ttlMs: number, allowance: SafetyAllowance | undefined): number {
  return Math.min(ttlMs * 0.55, deadlineMs(0, { validMs: ttlMs, ttlMs }, allowance) * 0.75);
}
