import { type RedisServer, serverKinds } from "@holdfast/test-servers";
import { type BackendFixture, type Deployment, urlPerHost } from "../fixture.ts";
import { redisServerFaults } from "../redis/server-faults.ts";
import { alternateDrivers, startIndependent } from "../redis/setup.ts";
import { redlockBench } from "./bench.ts";
import { quorumFaults } from "./faults.ts";
import { redlockOutages } from "./outages.ts";

export const fixture: BackendFixture<Deployment<RedisServer>> = {
  id: "redlock",
  title: "Redlock",
  programs: [serverKinds.redis],
  suite: "test",
  async start(options) {
    const deployment = await startIndependent("redlock", 3, options);
    // Only chaos restarts members. Elsewhere the restart guard would just delay the first lock.
    if (options?.purpose === "chaos") return deployment;
    return { ...deployment, url: `${deployment.url}?restartGuardMs=0` };
  },
  driverUrls: (url) => urlPerHost(url, "redis"),
  outages: redlockOutages,
  bench: redlockBench,
  chaos: {
    about: "three independent Redis servers",
    faults: [...redisServerFaults, ...quorumFaults],
    skips: { "server-clock-back": "member-clock-astray covers it" },
    brokenLinkCountMax: 1,
    clientOptions: async (index, ttlMsMax) => ({ ...(await alternateDrivers(index)), ttlMsMax }),
  },
};
