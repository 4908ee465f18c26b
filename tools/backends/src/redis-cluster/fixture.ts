import { type RedisCluster, serverKinds, startRedisCluster } from "@holdfast/test-servers";
import type { Fault } from "../chaos/fault.ts";
import { anyName } from "../chaos/fault-steps.ts";
import { type BackendFixture, deploymentOf, hostsOf } from "../fixture.ts";
import {
  failoverFaults,
  REPLACED_FAULTS,
  type ReplicatedDeployment,
} from "../redis/failover-faults.ts";
import { redisLeftovers } from "../redis/leftovers.ts";
import { alternateDrivers, REPLICATED_KEY_TTL_MS_MAX } from "../redis/setup.ts";
import { redisDeploymentStrategy } from "../redis/strategies.ts";
import { clusterOutages } from "./outages.ts";

export interface ClusterDeployment extends ReplicatedDeployment {
  readonly cluster: RedisCluster;
}

/** Moves the lock key first, so that the keys of one lock are on two masters for a while. */
const slotMoved: Fault<ClusterDeployment> = {
  id: "slot-moved",
  about: "the slot of a lock is migrated to another master, key by key",
  async inflict(scene) {
    const key = keyOf(anyName(scene));
    const move = await scene.deployment.cluster.beginMove(key);
    await move.moveKeys(key);
    await scene.sleep(scene.random.between(0, 0.5) * scene.ttlMsMax);
    await move.end();
    await scene.deployment.ready();
  },
};

export const fixture: BackendFixture<ClusterDeployment> = {
  id: "redis-cluster",
  title: "Redis Cluster",
  programs: [serverKinds.redis],
  suite: "test",
  async start({ purpose, isReplicated = purpose === "chaos" } = {}) {
    const cluster = await startRedisCluster({ isReplicated });
    return {
      ...deploymentOf(`redis+cluster://${hostsOf(cluster.nodes)}`, cluster.nodes),
      cluster,
      replication: {
        masterOf: (name) => cluster.masterOf(keyOf(name)),
        successorOf: (master) => cluster.successorOf(master),
        failOver: (name) => cluster.failOver(keyOf(name)),
      },
      ready: () => cluster.agreed(),
      leftovers: () => redisLeftovers(cluster.nodes, REPLICATED_KEY_TTL_MS_MAX),
    };
  },
  outages: clusterOutages,
  bench: {
    strategies: [redisDeploymentStrategy("redis-cluster", "Redis Cluster")],
    isFullOnly: true,
    traits: { failoverRisk: "yes", url: "redis+cluster://A,B,C" },
  },
  chaos: {
    about: "a Redis Cluster of three masters with one replica each; locks wait for the replica",
    faults: [...failoverFaults, slotMoved],
    skips: REPLACED_FAULTS,
    isDirect: true,
    // A failover can lose a grant that a waiter has seen, and the default guard would outlast the time allowed for recovery.
    clientOptions: async (index, ttlMsMax) => ({
      ...(await alternateDrivers(index)),
      replicas: 1,
      restartGuardMs: ttlMsMax,
    }),
  },
};

function keyOf(name: string): string {
  return `holdfast:{${name}}`;
}
