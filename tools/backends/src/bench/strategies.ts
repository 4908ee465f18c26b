import { type BackendFixture, fixtures } from "../index.ts";
import { asyncLock } from "../memory/async-lock.ts";
import { asyncMutex } from "../memory/async-mutex.ts";
import { memory } from "../memory/memory.ts";
import { holdfastStrategy, urlOf } from "./holdfast-strategy.ts";
import type { Strategy } from "./strategy.ts";

/** Every strategy, in the order of the report. Other libraries that need a server come last. */
export const strategies: readonly Strategy[] = [
  memory,
  asyncMutex,
  asyncLock,
  ...fixtures.flatMap(strategiesOf),
].toSorted((a, b) => Number(isServerPeer(a)) - Number(isServerPeer(b)));

/** The strategies, and those that only `--workload` measures. */
export const workloadStrategies: readonly Strategy[] = [
  ...strategies,
  ...fixtures.flatMap(({ bench }) => bench?.workload?.strategies ?? []),
];

/** The id of one Holdfast strategy for every backend. */
export const backendStrategyIds: readonly string[] = [
  memory.id,
  ...fixtures.flatMap((fixture) => strategiesOf(fixture)[0]?.id ?? []),
];

/** Like {@link backendStrategyIds}, but only for the backends of `--quick`. */
export const mainStrategyIds: readonly string[] = [
  memory.id,
  ...fixtures
    .filter(({ suite, bench }) => !(bench?.isFullOnly ?? suite === "test:all"))
    .flatMap((fixture) => strategiesOf(fixture)[0]?.id ?? []),
];

/** Returns the fixture that a strategy runs on, or undefined for an in-process strategy. */
export function backendOf({ backend }: Pick<Strategy, "backend">): BackendFixture | undefined {
  return fixtures.find(({ id }) => id === backend);
}

/** The number of independent server deployments that a strategy needs. */
export function serverCountOf(strategy: Strategy): number {
  return backendOf(strategy)?.programs.length ? (strategy.servers ?? 1) : 0;
}

function isServerPeer(strategy: Strategy): boolean {
  return strategy.isPeer === true && serverCountOf(strategy) > 0;
}

/** The strategies that a fixture declares. The first represents its backend. */
export function strategiesOf({ id, title, bench }: BackendFixture): readonly Strategy[] {
  const about = `Holdfast on ${title}`;
  return bench?.strategies ?? [holdfastStrategy({ id, about, backend: id, cliUrl: urlOf })];
}
