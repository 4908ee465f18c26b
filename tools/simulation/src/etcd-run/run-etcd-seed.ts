import type { KeyValue, Request, Result } from "../etcd/messages.ts";
import { describeError, type SeedResult } from "../run/seed-result.ts";
import type { EtcdWorkload } from "../run/workload.ts";
import { nsOf } from "../world/nanoseconds.ts";
import { World } from "../world/world.ts";
import { Checker } from "./checker.ts";
import { Cluster } from "./cluster.ts";
import { Fleet } from "./fleet.ts";
import { KnownLeftovers } from "./known-leftovers.ts";
import { Odds } from "./odds.ts";
import type { EtcdRun } from "./run.ts";
import { drawEtcdScenario } from "./scenario.ts";

export interface EtcdSeedOptions {
  readonly workload?: EtcdWorkload | undefined;
  readonly print?: ((line: string) => void) | undefined;
  /** Receives each request that the server executes. An expiry appears as a revocation. */
  readonly record?: (request: Request, result: Result) => void;
}

/** The time allowed for running calls to finish, in TTLs. */
const FINISH_TTLS_MAX = 100;
/** The time allowed for keys to expire, in TTLs. It exceeds every extension and minimum hold. */
const EXPIRY_TTLS_MAX = 20;
/** A run with more events is considered an endless loop. */
const EVENTS_MAX = 100_000;

/** Runs one seed on etcd, to its end or its first violation. */
export async function runEtcdSeed(seed: number, options: EtcdSeedOptions): Promise<SeedResult> {
  const run = createRun(seed, options);
  const { world, scenario, checker } = run;
  const onRejection = (reason: unknown): void =>
    checker.violate("unhandled", describeError(reason));
  process.on("unhandledRejection", onRejection);
  try {
    const fleet = new Fleet(run);
    fleet.start();
    await disturb(run, fleet);
    await finish(run, fleet);
    if (scenario.faults.length === 0 && !checker.hasSeenClaim) {
      checker.violate("progress", "a healthy cluster granted no lock");
    }
    await checkLeftovers(run, fleet);
    fleet.close();
    await finish(run, fleet);
  } finally {
    process.off("unhandledRejection", onRejection);
  }
  const { eventCount } = world.scheduler;
  return {
    seed,
    scenario,
    eventCount,
    traceHash: world.trace.digest(),
    violations: checker.violations,
  };
}

function createRun(seed: number, { workload, print, record }: EtcdSeedOptions): EtcdRun {
  const world = new World(seed, print);
  const scenario = drawEtcdScenario(world, workload);
  world.trace.add("scenario", JSON.stringify(scenario));
  const knownLeftovers = new KnownLeftovers();
  const cluster = new Cluster(world, (sent, result) => {
    knownLeftovers.executed(sent, result);
    record?.(sent.request, result);
  });
  const odds = new Odds(scenario, world.random("odds"));
  const checker = new Checker(world, cluster);
  return {
    world,
    scenario,
    random: world.random("workload"),
    odds,
    cluster,
    checker,
    knownLeftovers,
  };
}

/** Runs the phase with faults, and injects those that do not belong to a message. */
async function disturb(run: EtcdRun, fleet: Fleet): Promise<void> {
  const { world, scenario, odds, cluster, checker, random } = run;
  while (world.nowMs < scenario.durationMs && checker.violations.length === 0) {
    await advance(run, random.between(0, 2));
    if (odds.hits("elect", 0.3)) cluster.elect(random.between(0, 2 * scenario.ttlMs));
    cluster.etcd.space = odds.hits("full", 0.3) ? "filling" : "free";
    if (odds.uses("close")) fleet.replace(fleet.pick());
  }
  cluster.etcd.space = "free";
  odds.isHealing = true;
  if (checker.violations.length === 0) world.trace.add("run", "no further fault starts");
}

async function finish(run: EtcdRun, fleet: Fleet): Promise<void> {
  await advance(run, FINISH_TTLS_MAX, () => fleet.isIdle);
  if (!fleet.isIdle) run.checker.violate("stuck", "a call has not settled after all faults ended");
}

/** Runs while the processes are open, because closing revokes their leases and would hide a forgotten key. */
async function checkLeftovers(run: EtcdRun, fleet: Fleet): Promise<void> {
  const { cluster, checker, knownLeftovers } = run;
  // A tombstone has an empty value, and must last as long as its lease.
  const isLeft = (kv: KeyValue): boolean =>
    kv.value.length > 0 && !fleet.isHeldUntilClose(kv) && !knownLeftovers.has(kv);
  for (let count = 0; count < EXPIRY_TTLS_MAX && cluster.etcd.keys.all.some(isLeft); count += 1) {
    await advance(run, 1);
  }
  const left = cluster.etcd.keys.all.find(isLeft);
  if (left)
    checker.violate("leftover", `${left.key}@${left.create_revision} remains on L${left.lease}`);
}

/** Runs for `ttlCount` TTLs, or until `isOver` returns true or a check fails. */
async function advance(run: EtcdRun, ttlCount: number, isOver?: () => boolean): Promise<void> {
  const { world, checker, scenario } = run;
  const endNs = world.nowNs + nsOf(ttlCount * scenario.ttlMs);
  await world.run({
    isOver: () => world.nowNs > endNs || checker.violations.length > 0 || isOver?.() === true,
    settled: () => {
      checker.checkKeys();
      if (world.scheduler.eventCount > EVENTS_MAX)
        checker.violate("storm", `more than ${EVENTS_MAX} events`);
    },
    threw: (error) => checker.violate("error", describeError(error)),
  });
}
