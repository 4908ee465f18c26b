/** Waits of one slice, in microseconds. */
export interface Waits {
  /** Waits that ended with a grant. */
  readonly ended: readonly number[];
  /** Waits that were still pending at the end of the slice. */
  readonly censored: readonly number[];
}

export interface WaitQuantile {
  readonly waitUs: number;
  /** True if the value is only a lower bound, because too many long waits were censored. */
  readonly isOpen: boolean;
}

/** Tolerates floating-point error, so that 99 of 100 waits reach the quantile 0.99. */
const SHARE_ERROR = 1e-9;

/**
 * Estimates the quantile `share` (0 to 1) of the waits with the Kaplan-Meier estimator, which accounts for waits that
 * the end of the slice censored. Without censored waits, this is the ordinary quantile. Returns 0 if there are no
 * waits.
 */
export function waitQuantile({ ended, censored }: Waits, share: number): WaitQuantile {
  const all = [
    ...ended.map((waitUs) => ({ waitUs, hasEnded: true })),
    ...censored.map((waitUs) => ({ waitUs, hasEnded: false })),
  ].sort((a, b) => a.waitUs - b.waitUs || Number(b.hasEnded) - Number(a.hasEnded));
  let survival = 1;
  for (const [index, { waitUs, hasEnded }] of all.entries()) {
    if (!hasEnded) continue;
    survival *= 1 - 1 / (all.length - index);
    if (1 - survival >= share - SHARE_ERROR) return { waitUs, isOpen: false };
  }
  return { waitUs: all.at(-1)?.waitUs ?? 0, isOpen: censored.length > 0 };
}
