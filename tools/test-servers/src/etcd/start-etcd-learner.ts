import { startOnFreePort } from "../harness/free-port.ts";
import { launchServer } from "../harness/launch-server.ts";
import type { EtcdCluster } from "./cluster.ts";
import { etcdPlan, newMemberName } from "./plan.ts";
import { EtcdServer } from "./server.ts";

interface Members {
  readonly member: { readonly ID: string };
  readonly members: readonly { readonly name?: string; readonly peerURLs: readonly string[] }[];
}

/** Adds a non-voting member to the cluster. The caller must stop it. */
export async function startEtcdLearner({ members: [first] }: EtcdCluster): Promise<EtcdServer> {
  if (first === undefined) throw new Error("the cluster has no members");
  return await startOnFreePort((peerPort) => addLearner(first, peerPort));
}

async function addLearner(first: EtcdServer, peerPort: number): Promise<EtcdServer> {
  const name = newMemberName();
  const peerUrl = `http://127.0.0.1:${peerPort}`;
  const request = { peerURLs: [peerUrl], isLearner: true };
  const { member: added, members } = (await first.ask(
    "/v3/cluster/member/add",
    request,
  )) as unknown as Members;
  // The new member has no name yet.
  const cluster = members.map((member) => `${member.name ?? name}=${member.peerURLs[0]}`).join(",");
  const membership = { name, listenPeerUrl: peerUrl, peerUrl, cluster, isLearner: true };
  try {
    return new EtcdServer(await launchServer(etcdPlan({}, membership)));
  } catch (error) {
    // A cluster accepts only one learner, so a retry needs its place.
    await first.ask("/v3/cluster/member/remove", { ID: added.ID });
    throw error;
  }
}
