import type { RedisSentinels } from "@holdfast/test-servers";
import type { OutageProfile } from "../outage-profile.ts";
import type { ReplicatedDeployment } from "../redis/failover-faults.ts";
import { prepareOn, redisOutages } from "../redis/outages.ts";

/** Longer than any outage, so that the sentinels start no failover, which chaos runs cover. */
const DOWN_AFTER_MS = 600_000;

export const sentinelOutages: OutageProfile<
  ReplicatedDeployment & { readonly group: RedisSentinels }
> = {
  ...redisOutages,
  async prepare(id, { group, url }) {
    await disableFailover(group);
    return await prepareOn(group.servers, id, url);
  },
  async announce({ group }, proxyOf) {
    const { host, port } = proxyOf(await group.master());
    await onSentinels(group, "REMOVE");
    await onSentinels(group, "MONITOR", host, port, group.sentinels.length);
    await disableFailover(group);
  },
};

function disableFailover(group: RedisSentinels): Promise<unknown> {
  return onSentinels(group, "SET", "down-after-milliseconds", DOWN_AFTER_MS);
}

function onSentinels(
  { sentinels, name }: RedisSentinels,
  subcommand: string,
  ...values: readonly (string | number)[]
): Promise<unknown> {
  return Promise.all(sentinels.map((one) => one.command("SENTINEL", subcommand, name, ...values)));
}
