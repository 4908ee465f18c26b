import type { Kind } from "../etcd/messages.ts";
import { ETCD_WORKLOADS, type EtcdWorkload } from "../run/workload.ts";
import type { Direction } from "../world/link.ts";
import type { World } from "../world/world.ts";

/** What workers do besides `acquire` and `release`. `uncontended` uses a new name, and `transfer` is `detach` and `adopt`. */
const CALLS = [
  "uncontended",
  "try",
  "abort",
  "renew",
  "unrenewed",
  "shared",
  "semaphore",
  "once",
  "close",
  "extend",
  "transfer",
  "owned",
] as const;

/**
 * - `slow`: all messages of a process are slow.
 * - `stall`: a message delays those behind it.
 * - `reorder`, `late`: one message is delayed, by less than the timeout or by up to two TTLs.
 * - `withhold`: a write arrives only when it would remove or shorten a valid lock.
 * - `drop`: a message is lost.
 * - `reset`: a call fails at once, but its request may still arrive.
 * - `outage`: all calls of a process, or all of one method, fail for a while.
 * - `pause`: a process is paused.
 * - `elect`: the leader changes, and the deposed leader still acknowledges keepalives.
 * - `full`: the database reaches its quota.
 */
const FAULTS = [
  "slow",
  "stall",
  "reorder",
  "late",
  "withhold",
  "drop",
  "reset",
  "outage",
  "pause",
  "elect",
  "full",
] as const;

export type Call = (typeof CALLS)[number];
export type Fault = (typeof FAULTS)[number];

/** A kind of call, which can be reset, or its messages in one direction. */
export type Target = Kind | `${Kind | "watch"} ${Direction}`;

/** The parameters of a run on etcd, all derived from the seed. */
export interface EtcdScenario {
  readonly topology: "etcd";
  readonly workload: EtcdWorkload;
  readonly calls: readonly Call[];
  readonly faults: readonly Fault[];
  /** The base probability that a fault affects a message. */
  readonly faultRate: number;
  /** Fixed probabilities for the messages at which the workload is directed. Other messages are then rarely affected. */
  readonly targets?: Readonly<Partial<Record<Target, number>>> | undefined;
  readonly ttlMs: number;
  /** The longest time for a request that needs a majority. Keepalives need only the leader. */
  readonly commitMs: number;
  /** If set, one process also starts a call at this interval, without waiting for the previous call. */
  readonly steadyEveryMs: number | undefined;
  /** The time until the faults end and the workers finish. */
  readonly durationMs: number;
  readonly processCount: number;
  readonly names: readonly string[];
}

interface Mix<Item> {
  readonly always?: readonly Item[];
  readonly sometimes?: readonly Item[];
}

interface Profile extends Pick<EtcdScenario, "targets"> {
  readonly calls: Mix<Call>;
  readonly faults: Mix<Fault>;
}

/** A race needs several particular calls and faults, which a uniform choice rarely combines. */
const PROFILES: Readonly<Record<EtcdWorkload, Profile>> = {
  "etcd-mixed": { calls: { sometimes: CALLS }, faults: { sometimes: FAULTS } },
  "etcd-healthy": { calls: { sometimes: CALLS }, faults: {} },
  "etcd-deadlines": {
    calls: { sometimes: ["uncontended", "try", "renew", "unrenewed", "extend"] },
    faults: { always: ["pause", "reorder", "withhold"], sometimes: ["slow", "stall"] },
  },
  "etcd-adoptions": {
    calls: { always: ["uncontended", "transfer"], sometimes: ["close"] },
    faults: { always: ["reorder", "withhold"], sometimes: ["slow", "pause", "elect"] },
    targets: { "leaseGrant toServer": 0.5, "move toClient": 0.6, "delete toServer": 1 },
  },
  "etcd-extensions": {
    calls: {
      always: ["uncontended", "transfer", "extend", "renew"],
      sometimes: ["unrenewed", "once", "close"],
    },
    faults: { always: ["reorder", "withhold", "reset"], sometimes: ["late", "pause"] },
    targets: { move: 0.7, "move toServer": 0.5, "read toServer": 0.3 },
  },
  "etcd-quota": { calls: { sometimes: CALLS }, faults: { always: ["full"] } },
};

const SOMETIMES_CHANCE = 0.45;
/** A healthy cluster responds within this fraction of the TTL. */
const HEALTHY_COMMIT_SHARE = 0.1;
const FAST_COMMIT_MS = 8;

export function drawEtcdScenario(world: World, wanted: EtcdWorkload | undefined): EtcdScenario {
  const random = world.random("scenario");
  // Drawn in any case, so that naming a seed's own workload gives the same run.
  const drawn = random.pick<EtcdWorkload>([
    ...ETCD_WORKLOADS,
    "etcd-mixed",
    "etcd-mixed",
    "etcd-mixed",
  ]);
  const workload = wanted ?? drawn;
  const draw = <Item>({ always = [], sometimes = [] }: Mix<Item>): readonly Item[] => [
    ...always,
    ...sometimes.filter(() => random.chance(SOMETIMES_CHANCE)),
  ];
  const isHealthy = workload === "etcd-healthy";
  const ttlMs = random.pick([2_000, 2_000, 3_000, 4_000, 10_000]);
  const commitMs = isHealthy
    ? ttlMs * HEALTHY_COMMIT_SHARE * random.between(0.5, 1)
    : FAST_COMMIT_MS;
  return {
    topology: "etcd",
    workload,
    calls: draw(PROFILES[workload].calls),
    faults: draw(PROFILES[workload].faults),
    faultRate: random.pick([0.03, 0.1, 0.25]),
    targets: PROFILES[workload].targets,
    ttlMs,
    commitMs,
    steadyEveryMs: isHealthy ? commitMs * random.pick([0.4, 1, 4]) : undefined,
    durationMs: ttlMs * (isHealthy ? 3 : 8),
    processCount: random.pick([2, 2, 3]),
    names: ["a", "b", "c", "d"].slice(0, random.pick([1, 2, 4, 4])),
  };
}
