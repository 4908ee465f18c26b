import { freePort } from "../harness/free-port.ts";
import { launchServer } from "../harness/launch-server.ts";
import { EtcdCluster } from "./cluster.ts";
import type { EtcdOptions } from "./options.ts";
import { EtcdPeerLinks } from "./peer-links.ts";
import { type EtcdMembership, etcdPlan, newMemberName } from "./plan.ts";
import { EtcdServer } from "./server.ts";

const MEMBER_COUNT_MAX = 7;
/** The start is retried with new peer ports if another process takes one of them. */
const START_TRY_COUNT_MAX = 3;

export interface EtcdClusterOptions extends Omit<EtcdOptions, "tls"> {
  /** Routes peer traffic through proxies, so that `isolate()` can partition a member. */
  readonly isIsolable?: boolean;
}

/** Starts a cluster of local processes on random loopback ports. If one member fails to start, all are stopped. */
export async function startEtcdCluster(
  memberCount: number,
  options: EtcdClusterOptions = {},
): Promise<EtcdCluster> {
  if (!Number.isInteger(memberCount) || memberCount < 1 || memberCount > MEMBER_COUNT_MAX) {
    throw new RangeError(`memberCount is ${memberCount}, expected 1 to ${MEMBER_COUNT_MAX}`);
  }
  for (let tryCount = 1; ; tryCount += 1) {
    const links = options.isIsolable === true ? new EtcdPeerLinks() : undefined;
    const memberships = await membershipsOf(memberCount, links);
    // Members must start concurrently, because none is ready until a leader is elected.
    const starts = memberships.map((membership) => launchServer(etcdPlan(options, membership)));
    const results = await Promise.allSettled(starts);
    const members = results.flatMap((result) =>
      result.status === "fulfilled" ? [new EtcdServer(result.value)] : [],
    );
    const failure = results.find((result) => result.status === "rejected");
    const cluster = new EtcdCluster(members, links && { links, listenPorts: portsOf(memberships) });
    if (failure === undefined) return cluster;
    await cluster.stop();
    if (tryCount === START_TRY_COUNT_MAX) throw failure.reason;
  }
}

async function membershipsOf(
  memberCount: number,
  links: EtcdPeerLinks | undefined,
): Promise<readonly EtcdMembership[]> {
  const peers = await Promise.all(
    Array.from({ length: memberCount }, async () => {
      const port = await freePort();
      const listenPeerUrl = `http://127.0.0.1:${port}`;
      const router = await links?.open(port);
      return { name: newMemberName(), listenPeerUrl, peerUrl: router?.url ?? listenPeerUrl };
    }),
  );
  const cluster = peers.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(",");
  return peers.map((peer) => ({ ...peer, cluster }));
}

function portsOf(memberships: readonly EtcdMembership[]): readonly number[] {
  return memberships.map(({ listenPeerUrl }) => Number(new URL(listenPeerUrl).port));
}
