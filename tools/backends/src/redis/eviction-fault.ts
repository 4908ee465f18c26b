import type { RedisServer } from "@holdfast/test-servers";
import type { Fault } from "../chaos/fault.ts";
import { anyMember, severalTimes } from "../chaos/fault-steps.ts";
import type { Deployment } from "../fixture.ts";

/** How long the scripts can take to notice another policy. */
const POLICY_MS = 1_000;
const EVICTIONS = { countMax: 30, pauseMs: [1, 150] } as const;

export const locksEvicted: Fault<Deployment<RedisServer>> = {
  id: "locks-evicted",
  about: "the server evicts every key with a TTL under volatile-random, up to 30 times",
  async inflict(scene) {
    const { server } = anyMember(scene);
    await using client = await server.connect();
    const set = (setting: string, value: string | number) =>
      client.command("CONFIG", "SET", setting, value);
    await set("maxmemory-policy", "volatile-random");
    try {
      // A lock that was taken under noeviction is recorded only from its next renewal on.
      await scene.sleep(POLICY_MS + scene.ttlMsMax);
      await severalTimes(scene, EVICTIONS, async () => {
        await set("maxmemory", 1);
        await set("maxmemory", 0);
      });
    } finally {
      await set("maxmemory-policy", "noeviction");
    }
  },
};
