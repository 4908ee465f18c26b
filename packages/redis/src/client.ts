/// <reference types="node" preserve="true" />
import { type RedisClientOptions, redisSettings } from "./redis-options.ts";
import { providerOn, type RedisProvider } from "./redis-provider.ts";
import { topologyOfClient } from "./topology.ts";

export type { RedisClientOptions } from "./redis-options.ts";
export type { RedisProvider } from "./redis-provider.ts";

/**
 * Creates a lock provider on your own Redis client. It is the `redis()` of the main entry point without the `url`
 * option. It imports no driver, so a bundle contains only the driver that your program imports.
 *
 * @example
 * ```ts
 * const { Redis } = await import("ioredis");
 * const client = new Redis("redis://localhost:6379");
 * client.on("error", console.error);
 * const locks = createLocks({ provider: redis({ client }) });
 * await locks.using("orders/42", (lease) => console.log(lease.fencingToken));
 * await locks.close();
 * client.disconnect();
 * ```
 *
 * @throws {TypeError} If `client` is missing or unsupported, or an option is unknown or has the wrong type.
 * @throws {RangeError} If an option is out of range.
 */
export function redis<const F extends boolean = true>(
  options: RedisClientOptions & { readonly fencing?: F },
): RedisProvider<F extends false ? "none" : "monotonic"> {
  const settings = redisSettings(options);
  if (options.url !== undefined) {
    throw new TypeError(
      "this entry point loads no driver and requires client; to use url, import holdfast/redis or @holdfast/redis instead",
    );
  }
  return providerOn<F>(topologyOfClient(options.client, settings), settings);
}
