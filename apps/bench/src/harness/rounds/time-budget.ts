import type { Effort, PlanItem } from "./plan.ts";

/** An effort that ends early, after a whole round, if another round would pass `untilMs`. */
export interface TimedEffort extends Effort {
  /** A time of `performance.now()`. Default: no limit. */
  readonly untilMs?: number;
}

/** The part of their expected time that later items keep if an earlier item takes longer than expected. */
const RESERVED_SHARE = 0.8;

/**
 * Limits the first of the `remaining` items so that the later ones keep their share of the time until `endMs`. If the run
 * is behind schedule, the warm-up shrinks in proportion.
 */
export function withinBudget(
  effort: Effort,
  remaining: readonly Pick<PlanItem, "expectedSeconds">[],
  { nowMs, endMs }: Readonly<Record<"nowMs" | "endMs", number>>,
): TimedEffort {
  const [ownMs = 0, ...others] = remaining.map(({ expectedSeconds = 1 }) => expectedSeconds * 1000);
  const laterMs = others.reduce((sum, ms) => sum + ms, 0);
  const scale = Math.max(0, endMs - nowMs) / (ownMs + laterMs);
  return {
    ...effort,
    warmUpSeconds: (effort.warmUpSeconds ?? 0) * Math.min(1, scale),
    untilMs: endMs - laterMs * Math.min(RESERVED_SHARE, scale),
  };
}

/** Returns a signal that also aborts after `limitMs`, in case a single round overruns the budget. */
export function withTimeLimit(
  signal: AbortSignal,
  limitMs: number,
  log: (text: string) => void,
): AbortSignal {
  const limit = new AbortController();
  setTimeout(() => {
    log("the time limit was reached; stopping and keeping the finished rounds");
    limit.abort();
  }, limitMs).unref();
  return AbortSignal.any([signal, limit.signal]);
}
