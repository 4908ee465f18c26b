import {
  backendStrategyIds,
  mainStrategyIds,
  strategies,
} from "@holdfast/backends/bench/strategies";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import { type Effort, type PlanItem, paramsOf } from "../method/plan.ts";
import { groupOf } from "../report/backend-group.ts";
import type { Scenario } from "../scenario.ts";
import {
  command,
  contention,
  distant,
  manyCallers,
  noLocalHandoff,
  oneCaller,
  onePerProcess,
  oneWaiter,
  onlyReaders,
  permits,
  readersAndWriters,
  severalNames,
  type Workload,
} from "./workloads.ts";

type Strategies = readonly Strategy[];

/** A publishing run stops after this time and keeps its results. The rest of 20 minutes is for setup and shutdown. */
export const PUBLISHING_MS_MAX: number = 19 * 60_000;

/** Redlock is measured on five servers, as the other libraries are. */
const own = named(...backendStrategyIds.map((id) => (id === "redlock" ? "redlock-5" : id)));
const configurations = [...own, ...named("redis-node-redis", "postgres-unflushed")];
const raw = named(...configurations.flatMap(({ comparedWith }) => comparedWith)).filter(
  ({ waits }) => !waits,
);

/** The current version of each library. Over five servers, only the fastest library fits into the time. */
const peers = strategies.filter(
  ({ id, isPeer, servers = 1, hasProcessPerLock }) =>
    isPeer &&
    !hasProcessPerLock &&
    !id.startsWith("node-redlock-4") &&
    (servers === 1 || id.startsWith("redis-semaphore")),
);
const tunedPeers = peers.filter(({ id }) => named(`${id}-tuned`).length === 0);
/** Tuning shortens the retry delay, which free locks never reach. Only redlock-universal has a faster mode. */
const freePeers = peers.filter(
  ({ id }) => id.endsWith("-tuned") === id.startsWith("redlock-universal"),
);

const mainBackends = named(...mainStrategyIds).map(({ backend }) => backend);
const isMain = ({ backend }: Strategy): boolean => mainBackends.includes(backend);
const isOneRedis = ({ backend, servers = 1 }: Strategy): boolean =>
  backend === "redis" && servers === 1;

const free = [...configurations, ...raw, ...freePeers];
const waiting = [...own, ...tunedPeers].filter(({ backend }) => backend !== "process");
const mainWaiting = waiting.filter((one) => isMain(one) || !one.isPeer);
const sharing = named("redis-ioredis", "redis-semaphore", "redis-semaphore-tuned");
const sets = named("redis-ioredis", "node-redlock-5");

/**
 * The tables of `--publish`, most important first, because a slow machine may not reach the last ones. Within a
 * workload, all strategies of a backend are in the same table, so that their rounds can be divided by each other.
 */
export const publishingItems: readonly PlanItem[] = [
  table(oneCaller, free.filter(isMain), { seconds: 0.15, rounds: 8 }),
  table(manyCallers, free.filter(isMain), { seconds: 0.3, rounds: 8 }),
  table(contention, waiting.filter(isOneRedis), { seconds: 0.75, rounds: 8 }),
  table(distant(severalNames), sets, { seconds: 0.5, rounds: 8 }),
  table(permits, sharing, { seconds: 0.75, rounds: 8 }),
  table(distant(permits), sharing, { seconds: 0.75, rounds: 8 }),
  table(distant(onlyReaders), sharing, { seconds: 0.75, rounds: 8 }),
  table(oneCaller, without(free, isMain), { seconds: 0.15, rounds: 3 }),
  table(distant(oneCaller), free, { seconds: 0.15, rounds: 3 }),
  table(contention, without(waiting, isOneRedis), { seconds: 0.75, rounds: 3 }),
  table(noLocalHandoff, own, { seconds: 0.5, rounds: 3 }),
  table(onePerProcess, mainWaiting, { seconds: 0.4, rounds: 3 }),
  table(severalNames, sets, { seconds: 0.2, rounds: 8 }),
  table(readersAndWriters, sharing, { seconds: 0.75, rounds: 3 }),
  table(distant(contention), mainWaiting, { seconds: 0.75, rounds: 3 }),
  table(manyCallers, without(free, isMain), { seconds: 0.15, rounds: 3 }),
  table(oneWaiter, waiting.filter(isMain), { seconds: 0.25, rounds: 3 }),
  table(command, own.filter(isMain), { seconds: 0, rounds: 1 }),
];

/** The part of the plan that covers these scenarios and strategies. */
export function publishingItemsOf(
  scenarios: readonly Scenario[],
  chosen: Strategies,
): readonly PlanItem[] {
  return publishingItems
    .map((item) => ({ ...item, strategies: item.strategies.filter((one) => chosen.includes(one)) }))
    .filter((item) => scenarios.includes(item.scenario) && item.strategies.length > 0);
}

/** Orders the strategies by backend, so that the two sides of a ratio are measured close together. */
function table(workload: Workload, chosen: Strategies, effort: Effort): PlanItem {
  const item = { ...workload, strategies: chosen, effort };
  const groups = chosen.map(({ id }) => groupOf(id)?.id);
  const rankOf = ({ id }: Strategy): number => groups.indexOf(groupOf(id)?.id);
  const applicable = chosen.filter((strategy) => paramsOf(item, strategy) !== undefined);
  return { ...item, strategies: applicable.toSorted((a, b) => rankOf(a) - rankOf(b)) };
}

function named(...ids: readonly string[]): Strategies {
  return strategies.filter(({ id }) => ids.includes(id));
}

function without(all: Strategies, isExcluded: (strategy: Strategy) => boolean): Strategies {
  return all.filter((strategy) => !isExcluded(strategy));
}
