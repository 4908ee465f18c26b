import { startEtcdCluster } from "@holdfast/test-servers";
import { assert, expect, onTestFinished, test } from "vitest";
import { ScenarioUserServers } from "../src/harness/servers/scenario-user-servers.ts";
import { readServerUrls } from "../src/harness/servers/server-url.ts";

test("the cleanup uses another etcd member if the first is down, and names all if none responds", async () => {
  const cluster = await startEtcdCluster(3);
  onTestFinished(() => cluster.stop());
  const leader = await cluster.leader();
  assert(leader !== undefined);
  // A follower is first, so that its failure causes no election.
  const members = [...cluster.members.filter((member) => member !== leader), leader];
  const hosts = members.map(({ url }) => new URL(url).host);
  const urls = readServerUrls(`etcd://${hosts.join()}`);
  const firstRun = await ScenarioUserServers.reach(urls);
  const secondRun = await ScenarioUserServers.reach(urls);
  await leader.ask("/v3/kv/put", { key: btoa(`${firstRun.note.namePrefix}lock`) });

  await members[0]?.kill();
  await firstRun.stop();
  expect(firstRun.note).toMatchObject({ keysRemoved: 1, failures: [] });

  await Promise.all(members.slice(1).map((member) => member.kill()));
  await secondRun.stop();
  expect(secondRun.note.failures).toEqual([expect.stringMatching(hosts.join("[^]*"))]);
});
