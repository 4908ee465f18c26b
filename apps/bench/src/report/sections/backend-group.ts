import { backendOf, serverCountOf, strategies } from "@holdfast/backends/bench/strategies";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import type { ScenarioResult } from "../../scenarios/run/scenario-result.ts";
import { strategyOf } from "./family.ts";

/** Strategies that use the same backend and number of servers, and so can replace each other. */
export interface BackendGroup {
  readonly id: string;
  readonly title: string;
}

/** Returns the group of a strategy, or undefined for an id that no longer exists. */
export function groupOf(strategyId: string): BackendGroup | undefined {
  const strategy = strategyOf(strategyId);
  return strategy && groupFor(strategy);
}

/** The groups that have results, in page order: servers, then local files, then one process. */
export function groupsOf({ results }: Pick<ScenarioResult, "results">): readonly BackendGroup[] {
  const measured = new Set(results.map(({ strategy }) => groupOf(strategy)?.id));
  const groups = [
    ...strategies.filter((strategy) => serverCountOf(strategy) > 0),
    ...strategies.filter((strategy) => serverCountOf(strategy) === 0).reverse(),
  ].map(groupFor);
  const distinct = new Map(groups.map((group) => [group.id, group]));
  return [...distinct.values()].filter(({ id }) => measured.has(id));
}

function groupFor({ backend, servers = 1 }: Strategy): BackendGroup {
  const title = backendOf({ backend })?.title ?? "One process";
  return {
    id: `${backend}-${servers}`,
    title: servers === 1 ? title : `${servers} ${title} servers`,
  };
}
