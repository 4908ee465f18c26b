import type { Lock } from "@verrou/core";
import type { Redis } from "ioredis";
import type { LockClient, Strategy, Target } from "../../bench/strategy.ts";
import { verrouClient, verrouSettings } from "../../bench/verrou-client.ts";
import { ioredisPeer } from "./ioredis-peer.ts";

interface VerrouSettings {
  readonly pauseMs?: number;
}

/**
 * The @verrou/core package with its Redis store. Default: unlimited retries, 250 ms apart. Tuned: a shorter delay. It
 * has no jitter and does not renew automatically.
 */
export const verrou: readonly Strategy[] = ioredisPeer<VerrouSettings>({
  id: "verrou",
  about: "package @verrou/core 0.5 on its Redis store",
  packageName: "@verrou/core",
  servers: 1,
  abilities: {
    fencing: false,
    waitsWithoutPolling: false,
    lossSignal: false,
    renewal: false,
    fairness: false,
  },
  defaults: {},
  tuned: (pauseMs) => ({ pauseMs }),
  open,
});

async function open(
  [connection]: readonly Redis[],
  { pauseMs }: VerrouSettings,
  target: Target,
): Promise<LockClient<Lock>> {
  const { LockFactory } = await import("@verrou/core");
  const { redisStore } = await import("@verrou/core/drivers/redis");
  if (connection === undefined) throw new Error("verrou needs a connection");
  const locks = new LockFactory(
    redisStore({ connection }).factory(),
    verrouSettings(pauseMs, target),
  );
  return verrouClient(locks, async () => {});
}
