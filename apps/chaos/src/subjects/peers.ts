import { fixtureOf } from "@holdfast/backends";
import { strategies } from "@holdfast/backends/bench/strategies";
import type { Subject } from "../subject.ts";
import type { PeerTraits } from "./peer-client.ts";

/** A benchmark strategy, which wraps one lock library. */
export type Strategy = (typeof strategies)[number];

/** A library, and the id of its benchmark strategy for each backend. */
interface Peer extends Pick<PeerTraits, "ttlMsMin"> {
  readonly id: string;
  readonly about: string;
  readonly strategies: Readonly<Partial<Record<string, string>>>;
}

/**
 * Alternatives to Holdfast. On a single server they use their default options. On a quorum they use the benchmark's
 * tuned options, which time out on an unresponsive member after one second instead of waiting indefinitely.
 */
const PEERS: readonly Peer[] = [
  {
    id: "redlock",
    about: "package redlock 5 beta",
    strategies: { redis: "node-redlock-5", redlock: "node-redlock-5-x5-tuned" },
    // The library renews 500 ms before expiry, and rejects TTLs that are not much longer than that.
    ttlMsMin: 1_000,
  },
  {
    id: "redlock-universal",
    about: "package redlock-universal",
    strategies: { redis: "redlock-universal", redlock: "redlock-universal-x5-tuned" },
  },
  {
    id: "redis-semaphore",
    about: "package redis-semaphore 6.0",
    strategies: { redis: "redis-semaphore", redlock: "redis-semaphore-x5-tuned" },
  },
  { id: "verrou", about: "package @verrou/core 0.5", strategies: { redis: "verrou" } },
  {
    id: "advisory-lock",
    about: "package advisory-lock 2.0",
    strategies: { postgres: "advisory-lock" },
  },
  { id: "etcd3", about: "package etcd3 1.1, its lock", strategies: { etcd: "etcd3-lock" } },
];

/** Other libraries, which run the same workload under the same faults. */
export const peers: readonly Subject[] = PEERS.map((peer) => {
  const used = Object.values(peer.strategies).map(strategyOf);
  const isRenewed = used.every(({ abilities }) => abilities.renewal);
  return {
    id: peer.id,
    about: peer.about,
    backends: Object.keys(peer.strategies),
    isFenced: false,
    isRenewed,
    renewsUnseen: isRenewed,
    endsByExit: true,
    open: async (target) => {
      const { openPeer } = await import("./peer-client.ts");
      const urls = fixtureOf(target.backend).driverUrls?.(target.url) ?? [target.url];
      return await openPeer(strategyOf(peer.strategies[target.backend]), peer, { ...target, urls });
    },
  };
});

function strategyOf(wanted: string | undefined): Strategy {
  const strategy = strategies.find(({ id }) => id === wanted);
  if (strategy === undefined) throw new Error(`the benchmark has no strategy ${wanted}`);
  return strategy;
}
