/** The backends that a run can use. */
export const topologies = [
  "memory",
  "remote",
  "redis",
  "quorum-remote-3",
  "quorum-remote-5",
  "quorum-redis-3",
  "quorum-redis-5",
] as const;

export type Topology = (typeof topologies)[number];

/** etcd has its own workloads, faults and checks, in `etcd-run`. */
export type AnyTopology = Topology | "etcd";

export const allTopologies: readonly AnyTopology[] = [...topologies, "etcd"];
