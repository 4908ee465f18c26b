import { addressInUrl, sleep } from "@holdfast/core/provider";
import { clusterByUrl } from "./cluster/cluster-by-url.ts";
import { OpenedClient } from "./driver/connection-source.ts";
import { type ClientSettings, DRIVERS, openDriver, reconnectDelays } from "./driver/open-driver.ts";
import { parseGroupUrl } from "./driver/parse-group-url.ts";
import { parseUrl, type RedisTarget, withoutForeignParameters } from "./driver/parse-url.ts";
import { REDIS_KEYS, type RedisSettings, type RedisUrlOptions } from "./redis-options.ts";
import { sentinelByUrl } from "./sentinel/sentinel-by-url.ts";
import { SentinelSource } from "./sentinel/sentinel-source.ts";
import { clustered, single, type Topology } from "./topology.ts";

/** Selects the topology for a URL, without connecting. Throws if the URL is invalid. */
export function topologyByUrl(options: RedisUrlOptions, settings: RedisSettings): Topology {
  const { url: given } = options;
  const url = typeof given === "string" ? withoutForeignParameters(given, REDIS_KEYS) : given;
  const group = typeof url === "string" ? parseGroupUrl(url) : undefined;
  const target = group?.node ?? parseUrl(url);
  const client = clientSettings(options, settings, target.isTls);
  if (group?.kind === "cluster") return clustered(clusterByUrl(group, client), settings);
  if (group !== undefined) {
    return single(new SentinelSource(sentinelByUrl(group, client), settings), settings);
  }
  const source = reconnectingClient(client, target, settings);
  source.address = addressInUrl(options.url);
  return single(source, settings);
}

/** A client that replaces an ended one waits for the rest of its reconnect delay (G-21). */
function reconnectingClient(
  client: ClientSettings,
  target: RedisTarget,
  { clock, random }: RedisSettings,
): OpenedClient {
  const nextDelayMs = reconnectDelays(clock, random);
  let dueAtMs = Number.NEGATIVE_INFINITY;
  const reconnectMs = (): number => {
    const delayMs = nextDelayMs();
    dueAtMs = clock.monotonicMs() + delayMs;
    return delayMs;
  };
  return new OpenedClient(async () => {
    const remainingMs = dueAtMs - clock.monotonicMs();
    if (remainingMs > 0) await sleep(clock, remainingMs, { ref: false });
    return await openDriver({ ...client, target, ownHandshake: { clock }, reconnectMs });
  });
}

function clientSettings(
  { driver, tls }: RedisUrlOptions,
  { connectTimeoutMs }: RedisSettings,
  isTls: boolean,
): ClientSettings {
  if (driver !== undefined && !DRIVERS.includes(driver)) {
    throw new TypeError('driver must be "ioredis", "redis" or "iovalkey"');
  }
  if (tls !== undefined && !isTls) throw new TypeError("tls needs a url with rediss://");
  return { tls, driver, connectTimeoutMs };
}
