import type { BackendKind } from "./backend-kind.ts";
import { hostsUrl, withPort } from "./checked-url.ts";
import { REDIS_SERVER } from "./redis-kind.ts";

const SENTINEL_PORT = 26_379;

/** A master discovered through Sentinel: `redis+sentinel://a,b,c/name`. Sentinel credentials go in the query. */
export const redisSentinelKind: BackendKind = {
  ...REDIS_SERVER,
  schemes: ["redis+sentinel", "rediss+sentinel"],
  urlParameters: ["family", "sentinelUser", "sentinelPassword"],
  addressesOf: (url, configPath) => {
    const { hosts, path } = hostsUrl(url, configPath);
    if (!/^\/[^/]+(\/\d*)?$/.test(path)) {
      if (/^\/[^/]+\//.test(path)) {
        throw configPath.wrap("the database must be a whole number, as in /name/0");
      }
      throw configPath.error("has no master name; expected redis+sentinel://a,b,c/name");
    }
    return hosts.map((host) => withPort(host, SENTINEL_PORT));
  },
};
