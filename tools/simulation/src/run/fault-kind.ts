import type { Topology } from "./topology.ts";

/**
 * The faults that a run can inject.
 *
 * Some are exceptions in `docs/concepts/guarantees.md`, and fewer checks apply under them; see {@link takesLocks} and
 * {@link keepsTokens}. The following are not simulated:
 *
 * - clock drift above 1%, and a suspend shorter than 50 ms;
 * - a ticket that is delivered twice, and `breakLock`;
 * - a request that is delayed beyond its tombstone's lifetime (the auditor ignores it);
 * - quorum members whose clocks differ permanently by more than a tenth of the restart guard, which is safe but stops
 *   all progress;
 * - data loss on a memory provider, whose restart only makes it unreachable;
 * - eviction, failover, replicas and errors such as READONLY, which the adapter's tests cover on real servers.
 */
export type FaultKind =
  | "client-pause"
  | "client-sleep"
  | "client-wall-jump"
  | "client-death"
  | "client-close"
  | "client-stall"
  | "slow-network"
  | "block-to-server"
  | "block-to-client"
  | "block-both"
  | "reset"
  | "server-hang"
  | "server-restart"
  | "server-clock-back"
  | "forget-scripts"
  | "flush-all"
  | "delete-lock"
  | "lose-second"
  | "lose-all"
  | "server-clock-forward";

const ENDS_LOCKS: readonly FaultKind[] = ["flush-all", "delete-lock", "server-clock-forward"];

/**
 * Returns the faults that can remove a valid lock, under which exclusion is not guaranteed. A restart does not affect a
 * quorum, because the member abstains until its forgotten locks have expired.
 */
export function takesLocks(topology: Topology): ReadonlySet<FaultKind> {
  const isQuorum = topology.startsWith("quorum");
  return new Set(isQuorum ? ENDS_LOCKS : [...ENDS_LOCKS, "lose-second", "lose-all"]);
}

const LOSES_TOKENS: readonly FaultKind[] = ["flush-all", "lose-second", "lose-all"];

/**
 * Whether tokens must still increase under these faults. A server that lost its counter continues from its clock, so
 * the clock must not have jumped. A quorum cannot detect that FLUSHALL removed its counters.
 */
export function keepsTokens(topology: Topology, faults: readonly FaultKind[]): boolean {
  const isQuorum = topology.startsWith("quorum");
  if (isQuorum && faults.includes("flush-all")) return false;
  const hasClockJump =
    faults.includes("server-clock-back") || (isQuorum && faults.includes("server-clock-forward"));
  return !(hasClockJump && faults.some((fault) => LOSES_TOKENS.includes(fault)));
}

const CLIENT_FAULTS: readonly FaultKind[] = [
  "client-pause",
  "client-sleep",
  "client-wall-jump",
  "client-close",
  "client-stall",
];

const NETWORK_FAULTS: readonly FaultKind[] = [
  "client-death",
  "slow-network",
  "block-to-server",
  "block-to-client",
  "block-both",
  "reset",
  "server-hang",
  "server-restart",
];

const REDIS_FAULTS: readonly FaultKind[] = [
  "server-clock-back",
  "forget-scripts",
  "flush-all",
  "delete-lock",
  "lose-second",
  "lose-all",
  "server-clock-forward",
];

/** The faults that apply to each topology. */
export const FAULTS_BY_TOPOLOGY: Readonly<Record<Topology, readonly FaultKind[]>> = {
  memory: CLIENT_FAULTS,
  remote: [...CLIENT_FAULTS, ...NETWORK_FAULTS],
  redis: [...CLIENT_FAULTS, ...NETWORK_FAULTS, ...REDIS_FAULTS],
  "quorum-remote-3": [...CLIENT_FAULTS, ...NETWORK_FAULTS],
  "quorum-remote-5": [...CLIENT_FAULTS, ...NETWORK_FAULTS],
  "quorum-redis-3": [...CLIENT_FAULTS, ...NETWORK_FAULTS, ...REDIS_FAULTS],
  "quorum-redis-5": [...CLIENT_FAULTS, ...NETWORK_FAULTS, ...REDIS_FAULTS],
};
