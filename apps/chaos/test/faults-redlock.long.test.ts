import { fixture } from "@holdfast/backends/redlock/fixture";
import { describeFaultEffects } from "./fault-effect-cases.ts";
import { redlockEffects } from "./fault-effects-redis.ts";
import { RedisProbeClient } from "./probe-client-redis.ts";

describeFaultEffects({
  fixture,
  probeClient: RedisProbeClient,
  ttlMsMax: 1_000,
  effects: redlockEffects,
});
