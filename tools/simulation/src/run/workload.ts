import type { Topology } from "./topology.ts";

/**
 * - `random`: random calls, and faults at random times.
 * - `split-votes`: split votes of a quorum, each followed by failures of its members.
 */
export const workloads = ["random", "split-votes"] as const;

export type Workload = (typeof workloads)[number];

/** The topologies of the `split-votes` workload, which needs members that can lose a lock. */
export const SPLIT_VOTE_TOPOLOGIES: readonly Topology[] = ["quorum-redis-3", "quorum-redis-5"];
