import { serverCountOf } from "@holdfast/backends/bench/strategies";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import type { Params, Scenario, Variant } from "../scenario.ts";

/** One table to measure: a variant of a scenario, and the strategies that are asked. */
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
  /** Length of a slice. */
  readonly seconds: number;
  readonly rounds: number;
}

/** What a run measures, in its order, and how thoroughly. */
export interface Plan {
  readonly items: readonly PlanItem[];
  /** Length of a slice, in seconds; overrides every scenario's own. */
  readonly seconds: number | undefined;
  /** Overrides every scenario's own. */
  readonly rounds: number | undefined;
}

/** Asks every variant of every scenario of every strategy. */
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

/** The parameters with which an item measures a strategy, or undefined if the item does not apply to it. */
export function paramsOf(item: PlanItem, strategy: Strategy): Params | undefined {
  const { scenario, variant, latencyMs } = item;
  const params = scenario.paramsFor(strategy, variant);
  if (params === undefined || latencyMs === undefined) return params;
  return serverCountOf(strategy) === 0 ? undefined : { ...params, latencyMs };
}

/** The strategies that are measured on their servers, where they have any. */
export function serverUsers(items: readonly PlanItem[]): readonly Strategy[] {
  return items.flatMap((item) =>
    item.scenario.usesServer
      ? item.strategies.filter((strategy) => paramsOf(item, strategy) !== undefined)
      : [],
  );
}

/** The plan's wish for one of its items, or the scenario's own. */
export function effortOf(plan: Plan, { scenario, variant, effort }: PlanItem): Effort {
  return {
    seconds: plan.seconds ?? effort?.seconds ?? scenario.secondsDefault,
    rounds: plan.rounds ?? effort?.rounds ?? variant.roundsDefault ?? scenario.roundsDefault,
  };
}

/**
 * What the slices of a plan add up to in seconds, with warm-up and control, where every server can be
 * had. A run takes longer: processes start, queues empty, and some scenarios have no slices but take
 * what they take.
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
