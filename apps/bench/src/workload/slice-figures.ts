import type { Arrival, Call } from "./arrivals.ts";

/** One backend's measurements in one round. The arrays are in the order of arrival. */
export interface Slice {
  /** Infinity for a request that was not served. */
  readonly waitsMs: readonly number[];
  readonly lagsMs: readonly number[];
  /** NaN for a request without a complete hold. */
  readonly holdsMs: readonly number[];
  readonly unfinished: number;
}

/** A wait starts at the scheduled arrival, because a stalled client would otherwise hide its own delay. */
export function sliceOf(unordered: readonly Call[]): Slice {
  const calls = unordered.toSorted((a, b) => a.dueMs - b.dueMs);
  return {
    waitsMs: calls.map(({ outcome, dueMs, grantedMs = 0 }) =>
      outcome === "served" ? grantedMs - dueMs : Number.POSITIVE_INFINITY,
    ),
    lagsMs: calls.map(({ dueMs, sentMs = dueMs }) => sentMs - dueMs),
    holdsMs: calls.map(({ grantedMs = 0, endedMs = Number.NaN }) => endedMs - grantedMs),
    unfinished: calls.filter(({ outcome }) => outcome === "unfinished").length,
  };
}

/** Counts the grants of a name that another request still held. */
export function overlapsOf(calls: readonly Call[]): number {
  const holds = calls.flatMap(({ name, grantedMs, endedMs }) =>
    grantedMs === undefined ? [] : { name, grantedMs, endedMs: endedMs ?? grantedMs },
  );
  const heldUntilMs = new Map<number, number>();
  let overlaps = 0;
  for (const { name, grantedMs, endedMs } of holds.sort((a, b) => a.grantedMs - b.grantedMs)) {
    const untilMs = heldUntilMs.get(name) ?? 0;
    if (grantedMs < untilMs) overlaps += 1;
    heldUntilMs.set(name, Math.max(untilMs, endedMs));
  }
  return overlaps;
}

/** The waits of a FIFO queue per name without any cost: a request starts at its arrival, or when its predecessor ends. */
export function idealWaitsMs(
  arrivals: readonly Arrival[],
  holdsMs: readonly number[],
): readonly number[] {
  const freeAtMs = new Map<number, number>();
  return arrivals.map(({ name, dueMs }, index) => {
    const grantedMs = Math.max(dueMs, freeAtMs.get(name) ?? 0);
    freeAtMs.set(name, grantedMs + (holdsMs[index] ?? 0));
    return grantedMs - dueMs;
  });
}
