import { backendOf, strategies } from "@holdfast/backends/bench/strategies";
import type { Strategy } from "@holdfast/backends/bench/strategy";

/** Holdfast, another library, or a raw driver (the baseline). */
export type Family = "own" | "peer" | "raw";

/** The libraries that the manual shows beside Holdfast. Each has a second strategy, `ID-tuned`, for contended locks. */
export const HEADLINE_PEERS: readonly string[] = ["node-redlock-5", "redis-semaphore", "verrou"];

/** Returns the family of a strategy. An id that no longer exists counts as another library. */
export function familyOf(strategyId: string): Family {
  const strategy = strategyOf(strategyId);
  if (strategy === undefined || strategy.isPeer === true) return "peer";
  return strategy.waits ? "own" : "raw";
}

/** Returns the strategy with this id, or undefined if it no longer exists. */
export function strategyOf(strategyId: string): Strategy | undefined {
  return strategies.find(({ id }) => id === strategyId);
}

/** Returns the id of a strategy's backend, or its own id if it has none. */
export function backendIdOf(strategyId: string): string {
  const strategy = strategyOf(strategyId);
  return (strategy && backendOf(strategy)?.id) ?? strategyId;
}
