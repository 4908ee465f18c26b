import { type RedisServer, serverKinds } from "@holdfast/test-servers";
import type { BackendFixture, Deployment } from "../fixture.ts";
import { redisBench } from "./bench.ts";
import { dataLossFaults } from "./data-loss-faults.ts";
import { locksEvicted } from "./eviction-fault.ts";
import { redisOutages, shareClient } from "./outages.ts";
import { redisServerFaults } from "./server-faults.ts";
import { alternateDrivers, startIndependent } from "./setup.ts";

export const fixture: BackendFixture<Deployment<RedisServer>> = {
  id: "redis",
  title: "Redis",
  programs: [serverKinds.redis],
  suite: "test",
  start: (options) => startIndependent("redis", 1, options),
  outages: { ...redisOutages, shareClient, sharesConnections: true },
  bench: redisBench,
  chaos: {
    about: "one Redis server with appendfsync always",
    faults: [...redisServerFaults, locksEvicted, ...dataLossFaults],
    // The default guard covers the default TTL, and would outlast the time that a run allows for recovery.
    clientOptions: async (index, ttlMsMax) => ({
      ...(await alternateDrivers(index)),
      restartGuardMs: ttlMsMax,
    }),
  },
};
