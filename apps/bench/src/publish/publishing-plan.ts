import { backendStrategyIds, strategies } from "@holdfast/backends/bench/strategies";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import { tunedIdOf } from "../harness/library.ts";
import { type Effort, type PlanItem, paramsOf } from "../harness/rounds/plan.ts";
import type { Scenario } from "../harness/scenario.ts";
import { groupOf } from "../report/sections/backend-group.ts";
import { HEADLINE_PEERS } from "../report/sections/family.ts";
import {
  command,
  contention,
  crashedHolder,
  distant,
  manyCallers,
  type NamedVariant,
  noLocalHandoff,
  oneCaller,
  onePerProcess,
  oneWaiter,
  onlyReaders,
  permits,
  pollingCosts,
  readersAndWriters,
  severalNames,
} from "../scenarios/plans/named-variants.ts";
import { UNFENCED } from "../workload/candidate.ts";
import { HEADLINE, UNFLUSHED } from "./headline.ts";
import { ROUNDS_MIN } from "./refusal.ts";

type Strategies = readonly Strategy[];

/** The time that a publishing run plans for. It has slack, because a run whose rounds are cut short is refused. */
export const PUBLISHING_BUDGET_SECONDS: number = 33 * 60;
/** The run stops after this time even within a round. The rest of 35 minutes is for the build and the shutdown. */
export const PUBLISHING_MS_MAX: number = 34 * 60_000;

/** Redlock is measured on five servers, as the other libraries are. */
const own = named(...backendStrategyIds.map((id) => (id === "redlock" ? "redlock-5" : id)));
const ownShared = own.filter(({ backend }) => backend !== "process");
const redis = named(HEADLINE);
const redisForms = named(HEADLINE, "redis-thread", "redis-sentinel", "redis-cluster");
const otherBackends = own.filter((one) => !redisForms.includes(one));

/** Tuning shortens the retry delay, which free locks never reach. */
const redisPeers = named(...HEADLINE_PEERS);
const tunedRedisPeers = named(...HEADLINE_PEERS.map(tunedIdOf));
const freeOnRedis = [...named("redis-node-redis", "raw-ioredis"), ...redisPeers];
const freeElsewhere = named("raw-quorum-5", "redis-semaphore-x5", "async-lock");
/** The plain pool has no tokens. Holdfast's variants show how much of the difference tokens and their durability cost. */
const pool = named("pg-pool");
const besideAdvisory = [...named(UNFENCED, UNFLUSHED), ...pool];
const advisory = [...named("postgres"), ...besideAdvisory];
const tunedOnTable = named("verrou-postgres-table-tuned");
const databasePeers = named(
  "pg-mutex-lock",
  "verrou-postgres-table",
  "verrou-mariadb",
  "verrou-mysql",
);
const waitingElsewhere = named(
  "file",
  "proper-lockfile-tuned",
  "redlock-5",
  "redis-semaphore-x5-tuned",
  "postgres",
  UNFENCED,
  UNFLUSHED,
  "advisory-lock",
  "pg-mutex-lock",
  "pg-pool",
  "postgres-table",
  "verrou-postgres-table-tuned",
);
const sharing = named(HEADLINE, "redis-semaphore", "redis-semaphore-tuned");
const sets = named(HEADLINE, "node-redlock-5");

/** With eight rounds, the noise check ignores the lowest and the highest. */
const CONTROLLED = { rounds: 8 };
const TIME_ONLY = { rounds: ROUNDS_MIN, isTimeOnly: true };
const CONCURRENT = { rounds: ROUNDS_MIN, seconds: 0, isConcurrent: true };

/**
 * The tables of `--publish`, each with its expected duration in seconds. The first tables of a strategy warm up its
 * processes, which later tables reuse. Within a variant, all strategies that are divided by each other are in the same
 * table. Free locks on Redis, and 64 free advisory locks, have their own tables, because slow backends would use all of
 * their long warm-up. Variants that kill processes come last.
 */
export const publishingItems: readonly PlanItem[] = [
  table(oneCaller, [...redisForms, ...freeOnRedis], {
    ...CONTROLLED,
    expectedSeconds: 115,
    seconds: 0.75,
    warmUpSeconds: 20,
  }),
  table(manyCallers, [...redisForms, ...freeOnRedis], {
    ...CONTROLLED,
    expectedSeconds: 160,
    seconds: 1,
    warmUpSeconds: 40,
  }),
  table(oneCaller, [...otherBackends, ...freeElsewhere, ...databasePeers, ...besideAdvisory], {
    ...CONTROLLED,
    expectedSeconds: 191,
    seconds: 0.3,
    warmUpSeconds: 8,
  }),
  table(
    manyCallers,
    [...otherBackends.filter((one) => !advisory.includes(one)), ...freeElsewhere],
    {
      ...TIME_ONLY,
      expectedSeconds: 72,
      seconds: 0.2,
      warmUpSeconds: 5,
    },
  ),
  table(manyCallers, advisory, {
    ...TIME_ONLY,
    expectedSeconds: 26,
    seconds: 0.2,
    warmUpSeconds: 20,
  }),
  table(distant(oneCaller), [...own, ...freeOnRedis, ...pool], {
    ...CONTROLLED,
    expectedSeconds: 104,
    seconds: 0.25,
    warmUpSeconds: 0.5,
  }),
  table(onePerProcess, [...redisForms, ...tunedRedisPeers, ...waitingElsewhere], {
    ...CONTROLLED,
    expectedSeconds: 173,
    seconds: 0.5,
    warmUpSeconds: 5,
  }),
  table(distant(contention), [...redis, ...tunedRedisPeers], {
    ...CONTROLLED,
    expectedSeconds: 70,
    seconds: 0.6,
    warmUpSeconds: 3,
  }),
  table(contention, [...ownShared, ...tunedRedisPeers, ...pool], {
    ...TIME_ONLY,
    expectedSeconds: 210,
    seconds: 0.6,
    warmUpSeconds: 0.5,
  }),
  table(noLocalHandoff, redis, { ...TIME_ONLY, expectedSeconds: 10, seconds: 0.6 }),
  table(oneWaiter, [...ownShared, ...tunedRedisPeers, ...besideAdvisory, ...tunedOnTable], {
    ...TIME_ONLY,
    expectedSeconds: 86,
    seconds: 0.25,
    warmUpSeconds: 2,
  }),
  table(permits, sharing, { ...TIME_ONLY, expectedSeconds: 20, seconds: 0.5, warmUpSeconds: 3 }),
  table(readersAndWriters, sharing, { ...TIME_ONLY, expectedSeconds: 25, seconds: 0.75 }),
  table(distant(onlyReaders), sharing, { ...TIME_ONLY, expectedSeconds: 15, seconds: 0.5 }),
  table(severalNames, sets, { ...TIME_ONLY, expectedSeconds: 12, seconds: 0.5, warmUpSeconds: 3 }),
  table(distant(severalNames), sets, { ...TIME_ONLY, expectedSeconds: 7, seconds: 0.3 }),
  table(command, redis, { ...TIME_ONLY, expectedSeconds: 20, seconds: 0 }),
  table(pollingCosts, ownShared, { ...CONCURRENT, expectedSeconds: 150 }),
  table(crashedHolder, ownShared, { ...CONCURRENT, expectedSeconds: 130 }),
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
function table(
  namedVariant: NamedVariant,
  chosen: Strategies,
  { expectedSeconds, ...effort }: Effort & { readonly expectedSeconds: number },
): PlanItem {
  const item = { ...namedVariant, strategies: chosen, effort, expectedSeconds };
  const groups = chosen.map(({ id }) => groupOf(id)?.id);
  const rankOf = ({ id }: Strategy): number => groups.indexOf(groupOf(id)?.id);
  const applicable = chosen.filter((strategy) => paramsOf(item, strategy) !== undefined);
  return { ...item, strategies: applicable.toSorted((a, b) => rankOf(a) - rankOf(b)) };
}

function named(...ids: readonly string[]): Strategies {
  return strategies.filter(({ id }) => ids.includes(id));
}
