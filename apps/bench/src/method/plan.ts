import { serverCountOf } from "@holdfast/backends/bench/strategies";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import type { Params, Scenario, Variant } from "../scenario.ts";

/** One table of results: a scenario variant and the strategies to measure in it. */
export interface PlanItem {
  readonly scenario: Scenario;
  readonly variant: Variant;
  readonly strategies: readonly Strategy[];
  /** Added to each round trip. All delayed items of a plan have the same latency. */
  readonly latencyMs?: number;
  /** Replaces the scenario's defaults. */
  readonly effort?: Effort;
}

/** How long and how often to measure. */
export interface Effort {
  /** The length of a slice. */
  readonly seconds: number;
  readonly rounds: number;
}

/** The items of a run, in order, and any overrides of their duration. */
export interface Plan {
  readonly items: readonly PlanItem[];
  /** Overrides the scenarios' slice lengths. */
  readonly seconds: number | undefined;
  /** Overrides the scenarios' numbers of rounds. */
  readonly rounds: number | undefined;
}

/** Returns an item for every variant of every scenario, each with all strategies. */
export function planItems(
  scenarios: readonly Scenario[],
  strategies: readonly Strategy[],
): readonly PlanItem[] {
  return scenarios.flatMap((scenario) =>
    scenario.variants.map((variant) => ({ scenario, variant, strategies })),
  );
}

/** Adds latency to an item. The title changes too, so that its results are never matched with undelayed results. */
export function withLatency(item: PlanItem, latencyMs: number | undefined): PlanItem {
  const { scenario, variant } = item;
  if (latencyMs === undefined || !scenario.usesServer || scenario.ignoresLatency) return item;
  const title = `${variant.title}, ${latencyMs} ms latency`;
  return { ...item, latencyMs, variant: { ...variant, title } };
}

/** The scenario parameters for a strategy, or undefined if this plan item does not apply to the strategy. */
export function paramsOf(item: PlanItem, strategy: Strategy): Params | undefined {
  const { scenario, variant, latencyMs } = item;
  const params = scenario.paramsFor(strategy, variant);
  if (params === undefined || latencyMs === undefined) return params;
  return serverCountOf(strategy) === 0 ? undefined : { ...params, latencyMs };
}

/** Returns the strategies that are measured in scenarios that use servers. */
export function serverUsers(items: readonly PlanItem[]): readonly Strategy[] {
  return items.flatMap((item) =>
    item.scenario.usesServer
      ? item.strategies.filter((strategy) => paramsOf(item, strategy) !== undefined)
      : [],
  );
}

/** Returns an item's slice length and rounds. The plan overrides the item, which overrides the scenario. */
export function effortOf(plan: Plan, { scenario, variant, effort }: PlanItem): Effort {
  return {
    seconds: plan.seconds ?? effort?.seconds ?? scenario.secondsDefault,
    rounds: plan.rounds ?? effort?.rounds ?? variant.roundsDefault ?? scenario.roundsDefault,
  };
}

/**
 * Returns the total seconds of all slices, including warm-up and control, assuming that every server is available. This
 * is a lower bound: it excludes process startup, queue draining and untimed scenarios.
 */
export function sliceSeconds(plan: Plan): number {
  return plan.items.reduce((sum, item) => {
    const { seconds, rounds } = effortOf(plan, item);
    const able = item.strategies.filter(
      (strategy) => paramsOf(item, strategy) !== undefined,
    ).length;
    const isCompared = item.scenario.metrics.some(({ compared }) => compared);
    const control = isCompared && able > 1 && rounds > 1 ? 1 : 0;
    return sum + (able + control) * (rounds + 1) * seconds;
  }, 0);
}
