import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { setImmediate } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { fixture as fileFixture } from "@holdfast/backends/file/fixture";
import { createLocks, file } from "@holdfast/core";
import { until } from "@holdfast/test-servers";
import { afterAll, expect, test } from "vitest";
import { deploy } from "../src/deploy.ts";
import { faults } from "../src/faults.ts";
import { backendFaults, inflict } from "./inflict.ts";

const TTL_MS_MAX = 2_000;

const deployment = await deploy(fileFixture);
const folder = fileURLToPath(deployment.url);
const locks = createLocks({ provider: file({ folder }) });
const skipNote = deployment.disk === undefined ? " (skipped: no permission to mount a disk)" : "";

afterAll(async () => {
  await locks.close();
  await deployment[Symbol.asyncDispose]();
});

test("a held lock and an unrelated file count as leftovers", async () => {
  const lease = await locks.acquire("orders");
  expect(await deployment.leftovers()).toEqual(["a lock that is held"]);
  await lease.release();
  expect(await deployment.leftovers()).toEqual([]);
  mkdirSync(path.join(folder, "new-1"));
  writeFileSync(path.join(folder, "new-1", "another"), "");
  expect(await deployment.leftovers()).toEqual(["new-1/another"]);
});

test.runIf(skipNote === "").each([
  ["disk-full", (count: number) => `new-${count}`, /no space left/],
  ["disk-read-only", () => "orders", /read-only file system/],
])(`%s takes effect and then heals${skipNote}`, async (id, nameOf, pattern) => {
  const fault = faults.find((one) => one.id === id);
  if (fault === undefined) throw new Error(`there is no fault ${id}`);
  let count = 0;
  const refusal = async (): Promise<string> => {
    count += 1;
    try {
      await (await locks.tryAcquire(nameOf(count)))?.release();
      return "";
    } catch (error) {
      return String(error);
    }
  };
  expect(await refusal()).toBe("");
  const inflicted = inflict(fault, deployment, { ttlMsMax: TTL_MS_MAX });
  // A lock held while the disk fills would free enough space for every later attempt when it is released.
  await setImmediate();
  const refused = until(`${id} takes effect`, async () => pattern.test(await refusal()));
  await Promise.all([refused, inflicted]);
  expect(await refusal()).toBe("");
});

test(`the file backend has only disk faults${skipNote}`, () => {
  const here = backendFaults(deployment);
  expect(here.map(({ id }) => id)).toEqual(skipNote === "" ? ["disk-full", "disk-read-only"] : []);
});
