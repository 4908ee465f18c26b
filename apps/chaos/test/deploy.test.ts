import { type BackendFixture, openProvider } from "@holdfast/backends";
import { deploymentOf } from "@holdfast/backends/fixture";
import { createLocks } from "@holdfast/core";
import { serverKinds, startRedis } from "@holdfast/test-servers";
import { expect, test } from "vitest";
import { deploy } from "../src/deploy.ts";
import { faultsOf } from "../src/faults.ts";
import { chooseFaults } from "../src/run/choose-faults.ts";

/** The second server is not in the URL, like a database behind a pooler. */
const minimal: BackendFixture = {
  id: "minimal",
  title: "Minimal",
  programs: [serverKinds.redis],
  suite: "test",
  async start() {
    const server = await startRedis();
    return deploymentOf(server.url, [server, await startRedis()]);
  },
};

test("a fixture with only start() gets a proxy and the worker, network and server faults", async () => {
  await using deployment = await deploy(minimal);
  const { faults } = chooseFaults(
    deployment,
    {},
    { known: faultsOf(minimal), requested: undefined },
  );
  expect(faults.map(({ id }) => id)).toEqual(
    expect.arrayContaining(["worker-killed", "black-holed", "server-killed"]),
  );
  await using locks = createLocks({ provider: await openProvider(deployment.url) });
  await locks.using("orders", () => {});
  expect(deployment.members).toHaveLength(1);
  expect(deployment.members[0]?.proxy.traffic("to-server").deliveredBytes).toBeGreaterThan(0);
});
