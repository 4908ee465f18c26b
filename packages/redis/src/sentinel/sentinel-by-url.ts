import { type ClientSettings, loadDriver } from "../driver/open-driver.ts";
import type { RedisGroup } from "../driver/parse-group-url.ts";
import type { SentinelAccess } from "./sentinel-access.ts";

/** Opens connections with the settings of a `redis+sentinel://` URL. */
export function sentinelByUrl(group: RedisGroup, client: ClientSettings): SentinelAccess {
  const { masterName, seeds, node } = group;
  return {
    masterName,
    sentinels: seeds.map(({ host = "localhost", port }) => ({ host, port })),
    keyPrefix: "",
    discovered: () => [],
    async connector() {
      const open = await loadDriver(client.driver);
      return {
        openSentinel: (address) =>
          open({ ...client, isSentinel: true, target: { ...seeds[0], ...address } }),
        openMaster: (address) => open({ ...client, target: { ...node, ...address } }),
      };
    },
    isEnded: () => false,
    onReset: () => () => {},
  };
}
