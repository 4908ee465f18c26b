import { type AnyTopology, type Topology, topologies } from "./topology.ts";

/**
 * - `random`: random calls, and faults at random times.
 * - `split-votes`: split votes of a quorum, each followed by failures of its members.
 * - `empty-restarts`: as `random`, on one Redis server that restarts without data and whose guard must keep locks exclusive.
 * - `sets`: as `random`, but half of the calls request overlapping sets of names.
 */
const workloads = ["random", "split-votes", "empty-restarts", "sets"] as const;

export type Workload = (typeof workloads)[number];

/** The topologies of the `split-votes` workload, which needs members that can lose a lock. */
export const SPLIT_VOTE_TOPOLOGIES: readonly Topology[] = ["quorum-redis-3", "quorum-redis-5"];

/** `etcd-run/scenario.ts` has the calls and faults of each workload. */
export const ETCD_WORKLOADS = [
  "etcd-mixed",
  "etcd-healthy",
  "etcd-deadlines",
  "etcd-adoptions",
  "etcd-extensions",
  "etcd-quota",
] as const;

export type EtcdWorkload = (typeof ETCD_WORKLOADS)[number];

export type AnyWorkload = Workload | EtcdWorkload;

export const allWorkloads: readonly AnyWorkload[] = [...workloads, ...ETCD_WORKLOADS];

export function isEtcdWorkload(workload: AnyWorkload | undefined): workload is EtcdWorkload {
  return ETCD_WORKLOADS.some((each) => each === workload);
}

export function topologiesOf(workload: AnyWorkload): readonly AnyTopology[] {
  if (isEtcdWorkload(workload)) return ["etcd"];
  if (workload === "empty-restarts") return ["redis"];
  return workload === "split-votes" ? SPLIT_VOTE_TOPOLOGIES : topologies;
}
