import { isIP } from "node:net";
import { type ConnectionOptions, checkServerIdentity } from "node:tls";
import { type ClientSettings, openDriver } from "../driver/open-driver.ts";
import type { RedisGroup } from "../driver/parse-group-url.ts";
import { addressOf, type ClusterAccess, endpointOf } from "./cluster-access.ts";

/** Opens connections with the settings of a `redis+cluster://` URL. */
export function clusterByUrl({ seeds, node }: RedisGroup, client: ClientSettings): ClusterAccess {
  const addresses = seeds.map(addressOf);
  const hostNames = seeds.flatMap(({ host }) => (host && isIP(host) === 0 ? [host] : []));
  const tls = { checkServerIdentity: identityCheck(hostNames), ...client.tls };
  return {
    keyPrefix: "",
    isEnded: false,
    configured: addresses,
    seeds: () => Promise.resolve(addresses),
    mapAddress: (address) => address,
    open: (address) => {
      const target = { ...node, ...endpointOf(address) };
      return openDriver({ ...client, tls, target });
    },
    onEnd: () => () => {},
  };
}

/**
 * Hosted clusters often announce IP addresses but have a certificate for their DNS name only. A
 * node reached by IP address may therefore present a certificate for a host name in the URL.
 */
function identityCheck(
  hostNames: readonly string[],
): NonNullable<ConnectionOptions["checkServerIdentity"]> {
  return (host, certificate) => {
    const mismatch = checkServerIdentity(host, certificate);
    if (mismatch === undefined || isIP(host) === 0) return mismatch;
    const isForSeed = hostNames.some(
      (name) => checkServerIdentity(name, certificate) === undefined,
    );
    return isForSeed ? undefined : mismatch;
  };
}
