import { createClient, type PostgresClient } from "./postgres-client.ts";
import { urlSettings } from "./url-settings.ts";

/** Creates an unconnected client with the TLS settings that either provider would use. For the benchmark; not published. */
export function clientOfUrl(url: string, tls: object | undefined): Promise<PostgresClient> {
  return createClient(urlSettings(url.replace(/^[^:]+/, "postgres"), tls));
}
