import { serverCountOf, strategies } from "@holdfast/backends/bench/strategies";
import type { Result } from "../method/outcome.ts";
import { formatNumber } from "./format-number.ts";

const SCOPES = ["within one process", "on one host", "across hosts"] as const;

/** Summarizes the overview's results in one line. */
export function overviewSummary(results: readonly Result[]): string {
  const free = ranked(results, "p50Us");
  const places = SCOPES.flatMap((scope) => {
    const best = free.find(({ id }) => scopeOf(id) === scope);
    return best === undefined ? [] : [`${formatNumber(best.value, "us")} ${scope} (${best.id})`];
  });
  if (places.length === 0) return "Nothing was measured.";
  const passed = ranked(results, "handoffP50Ms");
  const ends = [...new Set([...passed.slice(0, 1), ...passed.slice(-1)])];
  const delays = ends.map(({ id, value }) => `${formatNumber(value, "ms")} (${id})`).join(" to ");
  const next = delays && `; a hand-off to a waiting process takes ${delays}`;
  return `Summary: acquiring and releasing a free lock takes ${places.join(", ")}${next}.`;
}

/** Returns the strategies that have the metric, in ascending order of its median. */
function ranked(results: readonly Result[], metric: string) {
  return results
    .flatMap(({ strategy, metrics }) => {
      const value = metrics[metric]?.median;
      return value === undefined ? [] : [{ id: strategy, value }];
    })
    .toSorted((a, b) => a.value - b.value);
}

function scopeOf(strategyId: string): string | undefined {
  const strategy = strategies.find(({ id }) => id === strategyId);
  if (strategy === undefined) return undefined;
  if (strategy.backend === "process") return "within one process";
  return serverCountOf(strategy) === 0 ? "on one host" : "across hosts";
}
