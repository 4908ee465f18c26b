import { type EtcdCluster, type EtcdServer, until } from "@holdfast/test-servers";

const ELECTION_MS_MAX = 20_000;

/** Waits for an elected leader and returns it. */
export async function leaderOf(cluster: EtcdCluster): Promise<EtcdServer> {
  return await leaderThat(cluster, () => true);
}

/** Waits for a leader other than `former` and returns it. */
export async function successorOf(cluster: EtcdCluster, former: EtcdServer): Promise<EtcdServer> {
  return await leaderThat(cluster, (member) => member !== former);
}

/** Holds an election without closing a connection, and waits until every member serves requests again. */
export async function transferLeadership(cluster: EtcdCluster): Promise<void> {
  const leader = await leaderOf(cluster);
  const next = cluster.members.find((member) => member !== leader);
  const status = await next?.ask("/v3/maintenance/status", {});
  const targetID: unknown = Object(status?.["header"]).member_id;
  await leader.ask("/v3/maintenance/transfer-leadership", { targetID });
  for (const member of cluster.members) await untilServing(member);
}

/** Waits for a linearizable read, which fails while the member changes its leader. */
export async function untilServing(member: EtcdServer): Promise<void> {
  const isServing = () => member.ask("/v3/kv/range", { key: "AA==" }).then(Boolean, () => false);
  await until("the member serves reads", isServing, ELECTION_MS_MAX);
}

async function leaderThat(
  cluster: EtcdCluster,
  isWanted: (member: EtcdServer) => boolean,
): Promise<EtcdServer> {
  let found: EtcdServer | undefined;
  const isLed = async (): Promise<boolean> => {
    const leader = await cluster.leader();
    found = leader !== undefined && isWanted(leader) ? leader : undefined;
    return found !== undefined;
  };
  await until("a member leads", isLed, ELECTION_MS_MAX);
  if (found === undefined) throw new Error("no leader");
  return found;
}
