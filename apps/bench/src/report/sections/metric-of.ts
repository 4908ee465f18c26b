import type { Metric } from "../../harness/scenario.ts";
import { scenarios } from "../../scenarios/all.ts";

/** Returns a metric's definition, or undefined if this version does not have the metric. */
export function metricOf(scenarioId: string, metricId: string): Metric | undefined {
  return scenarios.find(({ id }) => id === scenarioId)?.metrics.find(({ id }) => id === metricId);
}
