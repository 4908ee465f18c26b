import {
  LEASE_TTL_MS,
  type LockClient,
  NO_ABILITIES,
  requireUrl,
  type Strategy,
} from "../bench/strategy.ts";
import { compareAndDelete } from "./compare-and-delete.ts";

/**
 * node-redis creates an AbortSignal for each command's timeout, which is about half of a command's cost. The baseline
 * disables it, as does Holdfast, which has its own timeout.
 */
export const NO_TIMEOUT: { readonly timeout: 0 } = { timeout: 0 };

/** The minimal safe lock with node-redis, which bounds the speed of every strategy on that driver. */
export const rawNodeRedis: Strategy = {
  id: "raw-node-redis",
  about: "baseline: SET NX PX and a compare-and-delete script, with node-redis",
  backend: "redis",
  abilities: NO_ABILITIES,
  comparedWith: [],
  waits: false,
  async open(target): Promise<LockClient<string>> {
    const { createClient } = await import("redis");
    const client = createClient({ url: requireUrl(target), commandOptions: NO_TIMEOUT });
    client.on("error", reportToStderr);
    await client.connect();
    await client.scriptLoad(compareAndDelete.source);
    let holderCount = 0;
    return {
      async acquire(name, { ttlMs = LEASE_TTL_MS } = {}) {
        const holderId = `${process.pid}-${holderCount++}`;
        const reply = await client.set(name, holderId, {
          expiration: { type: "PX", value: ttlMs },
          condition: "NX",
        });
        if (reply === null) throw new Error(`${name} is already held`);
        return holderId;
      },
      release: (name, holderId) =>
        client.evalSha(compareAndDelete.sha1, { keys: [name], arguments: [holderId] }),
      close: async () => client.destroy(),
    };
  },
};

/** Without an error listener, node-redis crashes the process. The affected command rejects anyway. */
export function reportToStderr(error: Error): void {
  process.stderr.write(`node-redis: ${error.message}\n`);
}
