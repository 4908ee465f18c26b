import { type RedisOptions, redisSettings } from "./redis-options.ts";
import { providerOn, type RedisProvider } from "./redis-provider.ts";
import { topologyOfClient } from "./topology.ts";
import { topologyByUrl } from "./topology-by-url.ts";

/**
 * Creates a lock provider for a Redis server, a Sentinel deployment or a Redis Cluster. It connects on first use.
 *
 * A failover, a restart or some eviction policies can delete a held lock, and the holder finds out only at its next renewal.
 * `doctor()` reports the server settings that allow this.
 *
 * @example
 * ```ts
 * const locks = createLocks({ provider: redis({ url: "redis://localhost:6379" }) });
 * await locks.using("orders/42", (lease) => console.log(lease.fencingToken));
 * await locks.close();
 * ```
 *
 * @throws {TypeError} If an option is unknown or has the wrong type, the URL is malformed, or the client is
 * unsupported.
 * @throws {RangeError} If an option, port or database number is out of range.
 */
export function redis<const F extends boolean = true>(
  options: RedisOptions & { readonly fencing?: F },
): RedisProvider<F extends false ? "none" : "monotonic"> {
  const settings = redisSettings(options);
  const topology =
    options.client === undefined
      ? topologyByUrl(options, settings)
      : topologyOfClient(options.client, settings);
  return providerOn<F>(topology, settings);
}
