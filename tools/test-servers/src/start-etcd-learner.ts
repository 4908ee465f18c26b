import type { EtcdCluster } from "./etcd-cluster.ts";
import { etcdPlan, newMemberName } from "./etcd-plan.ts";
import { EtcdServer } from "./etcd-server.ts";
import { freePort } from "./free-port.ts";
import { launchServer } from "./launch-server.ts";

interface Members {
  readonly members: readonly { readonly name?: string; readonly peerURLs: readonly string[] }[];
}

/** Adds a non-voting member to the cluster. The caller must stop it. */
export async function startEtcdLearner({ members: [first] }: EtcdCluster): Promise<EtcdServer> {
  if (first === undefined) throw new Error("the cluster has no members");
  const name = newMemberName();
  const peerUrl = `http://127.0.0.1:${await freePort()}`;
  const request = { peerURLs: [peerUrl], isLearner: true };
  const { members } = (await first.ask("/v3/cluster/member/add", request)) as unknown as Members;
  // The new member has no name yet.
  const cluster = members.map((member) => `${member.name ?? name}=${member.peerURLs[0]}`).join(",");
  const membership = { name, listenPeerUrl: peerUrl, peerUrl, cluster, isLearner: true };
  return new EtcdServer(await launchServer(etcdPlan({}, membership)));
}
