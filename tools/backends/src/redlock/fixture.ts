import { type RedisServer, serverKinds, until } from "@holdfast/test-servers";
import { type BackendFixture, type Deployment, urlPerHost } from "../fixture.ts";
import { locksEvicted } from "../redis/eviction-fault.ts";
import { redisServerFaults } from "../redis/server-faults.ts";
import { alternateDrivers, startIndependent } from "../redis/setup.ts";
import { redlockBench } from "./bench.ts";
import { quorumFaults } from "./faults.ts";
import { redlockOutages } from "./outages.ts";

const CHAOS_TTLS_MS = [500, 1_000, 2_000];
/** The restart guard is slightly longer than the longest TTL, and clients subtract a second from the uptime. */
const GUARD_END_SECONDS = Math.max(...CHAOS_TTLS_MS) / 1_000 + 2;

export const fixture: BackendFixture<Deployment<RedisServer>> = {
  id: "redlock",
  title: "Redlock",
  programs: [serverKinds.redis],
  suite: "test",
  async start(options) {
    const deployment = await startIndependent("redlock", 3, options);
    // Only chaos restarts members. Elsewhere the restart guard would just delay the first lock.
    if (options?.purpose !== "chaos") {
      return { ...deployment, url: `${deployment.url}?restartGuardMs=0` };
    }
    // Until the first fault, chaos requires that every free lock is granted.
    await Promise.all(deployment.servers.map(outlastGuard));
    return deployment;
  },
  driverUrls: (url) => urlPerHost(url, "redis"),
  outages: redlockOutages,
  bench: redlockBench,
  chaos: {
    about: "three independent Redis servers",
    faults: [
      ...redisServerFaults,
      { ...locksEvicted, leftOut: "the members of a quorum keep no record of their held locks" },
      ...quorumFaults,
    ],
    skips: { "server-clock-back": "member-clock-astray covers it" },
    brokenLinkCountMax: 1,
    ttlsMs: CHAOS_TTLS_MS,
    clientOptions: async (index, ttlMsMax) => ({ ...(await alternateDrivers(index)), ttlMsMax }),
  },
};

function outlastGuard(server: RedisServer): Promise<void> {
  return until("the restart guard has ended", async () => {
    const info = String(await server.command("INFO", "server"));
    return Number(/uptime_in_seconds:(\d+)/.exec(info)?.[1]) >= GUARD_END_SECONDS;
  });
}
