import { fixtures } from "@holdfast/backends";
import { startEtcd } from "@holdfast/test-servers";
import { Etcd3 } from "etcd3";
import { expect, test, vi } from "vitest";
import { SHORT, WorkloadProcess } from "./workload-process.ts";

vi.setConfig({ testTimeout: 240_000 });

/** Returns the run's output. */
async function expectServed(url: string): Promise<string> {
  const bench = new WorkloadProcess(["--url", url, ...SHORT], {
    AWS_EC2_METADATA_DISABLED: "true",
  });
  const { rows, cleanup } = await bench.result();
  expect(rows).toMatchObject([{ failures: 0, overlaps: 0, p99Ms: expect.any(Number) }]);
  expect(cleanup?.notes).toEqual([expect.stringMatching(/no lock is held; (?!whatever)/)]);
  return bench.stdout + bench.stderr;
}

test("the workload runs by URL in memory", async () => {
  await expectServed("memory:");
});

test.for(fixtures)("the workload runs by URL on $id, and leaves no lock", async (fixture) => {
  await using deployment = await fixture.start();
  await expectServed(deployment.url);
  await expect.poll(() => deployment.leftovers?.() ?? [], { timeout: 15_000 }).toEqual([]);
});

test("the workload runs on an etcd with a password, as a user who is limited to a prefix", async () => {
  await using server = await startEtcd({ args: ["--bcrypt-cost", "4"] });
  const admin = new Etcd3({ hosts: server.url });
  const role = await admin.role("locks").create();
  await role.grant({ permission: "Readwrite", range: admin.range({ prefix: "locks/" }) });
  await (await admin.user("app").create("plum-42")).addRole("locks");
  await (await admin.user("root").create("other")).addRole("root");
  await admin.auth.authEnable();
  admin.close();
  const output = await expectServed(`etcd://app:plum-42@${new URL(server.url).host}?prefix=locks`);
  expect(output).not.toContain("plum-42");
});
