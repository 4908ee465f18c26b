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
  /** The expected duration on an idle two-core machine. It sets the item's share of {@link Plan.budgetSeconds}. */
  readonly expectedSeconds?: number;
}

/** How long and how often to measure. */
export interface Effort {
  /** The length of a slice, or the total of a strategy's turns in one round. */
  readonly seconds: number;
  readonly rounds: number;
  /** The time limit for warming up one strategy's code. */
  readonly warmUpSeconds?: number;
  /** Omits the noise control and the servers' counters. */
  readonly isTimeOnly?: boolean;
  /** Measures all strategies at once, which suits a scenario that mostly waits. */
  readonly isConcurrent?: boolean;
}

/** The items of a run, in order, and any overrides of their duration. */
export interface Plan {
  readonly items: readonly PlanItem[];
  /** Overrides the scenarios' slice lengths. */
  readonly seconds: number | undefined;
  /** Overrides the scenarios' numbers of rounds. */
  readonly rounds: number | undefined;
  /**
   * The time for the whole run. An item that would take too much of it has fewer rounds. With a budget, items also reuse the
   * processes of earlier items, whose code is already compiled.
   */
  readonly budgetSeconds?: number | undefined;
  /** The commit time of the servers that the run starts, where it can be set. Default: that of the disk. */
  readonly commitMs?: number | undefined;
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
  const canBeDelayed = serverCountOf(strategy) > 0 && strategy.connectsFromThread !== true;
  return canBeDelayed ? { ...params, latencyMs } : undefined;
}

/** Returns the strategies that are measured in scenarios that use servers. */
export function serverUsers(items: readonly PlanItem[]): readonly Strategy[] {
  return items.flatMap((item) =>
    item.scenario.usesServer
      ? item.strategies.filter((strategy) => paramsOf(item, strategy) !== undefined)
      : [],
  );
}

/** Returns an item's effort. The plan overrides the item, which overrides the scenario. */
export function effortOf(plan: Plan, { scenario, variant, effort }: PlanItem): Effort {
  const seconds = plan.seconds ?? effort?.seconds ?? scenario.secondsDefault;
  const planned = plan.seconds === undefined ? effort?.warmUpSeconds : undefined;
  return {
    ...effort,
    seconds,
    warmUpSeconds: planned ?? seconds * (scenario.warmUpSlices ?? 1),
    rounds: plan.rounds ?? effort?.rounds ?? variant.roundsDefault ?? scenario.roundsDefault,
  };
}

/**
 * Returns the total seconds of all slices, including warm-up and control, assuming that every server is available. This
 * is a lower bound: it excludes process startup, queue draining, untimed scenarios and the separate slices in which
 * the servers' cost of free locks is counted.
 */
export function sliceSeconds(plan: Plan): number {
  return plan.items.reduce((sum, item) => {
    const { seconds, rounds, isTimeOnly } = effortOf(plan, item);
    const able = item.strategies.filter(
      (strategy) => paramsOf(item, strategy) !== undefined,
    ).length;
    const isCompared = item.scenario.metrics.some(({ compared }) => compared);
    const control = isCompared && !isTimeOnly && able > 1 && rounds > 1 ? 1 : 0;
    return sum + (able + control) * (rounds + 1) * seconds;
  }, 0);
}
