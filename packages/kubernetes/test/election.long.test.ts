import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { until } from "@holdfast/test-servers";
import { expect, onTestFinished, test } from "vitest";
import { leaseNameOf } from "../src/lease-object.ts";
import { LEASES, startCluster } from "./cluster.ts";

const PROGRAM = fileURLToPath(new URL("leader-program.mjs", import.meta.url));
const STEP_MS_MAX = 120_000;

/** Starts three candidates, and resolves when one leads. `events` has their lines in the order of arrival. */
async function startElection(ttlMs: number) {
  const events: string[] = [];
  const candidates = [1, 2, 3].map(() => {
    const child = spawn(process.execPath, [PROGRAM, String(ttlMs)], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    onTestFinished(() => void child.kill("SIGKILL"));
    createInterface(child.stdout).on("line", (line) => events.push(line));
    return child;
  });
  await until("all have connected, and one leads", () => events.length === 4, STEP_MS_MAX);
  return { candidates, terms: () => events.filter((event) => event !== "connected") };
}

test("G-01 three processes keep one leader through an API server restart", {
  timeout: 3 * STEP_MS_MAX,
}, async () => {
  await using cluster = await startCluster();
  const { api } = cluster;
  const { candidates, terms } = await startElection(90_000);
  const readLease = async () =>
    JSON.parse(await api.send({ path: `${LEASES}/${leaseNameOf("dispatcher")}` }));
  const expiryMs = async () => {
    const { spec } = await readLease();
    return Date.parse(spec.renewTime) + spec.leaseDurationSeconds * 1_000;
  };
  const [firstExpiryMs, firstTerms] = [await expiryMs(), terms()];

  await api.restart({ keepData: true });

  await until(
    "the leader has renewed",
    async () => (await expiryMs()) > firstExpiryMs + 10_000,
    STEP_MS_MAX,
  );
  expect(terms()).toEqual(firstTerms);
  expect(candidates.map(({ exitCode }) => exitCode)).toEqual([null, null, null]);
});

test("G-02 G-04 after an outage longer than the TTL, one process leads with a higher token", {
  timeout: 3 * STEP_MS_MAX,
}, async () => {
  await using cluster = await startCluster();
  const { candidates, terms } = await startElection(10_000);

  await cluster.api.kill();
  await until("the leader has stepped down", () => terms().includes("lost"));
  await cluster.api.restart({ keepData: true });

  await until("a process leads again", () => terms().length >= 3, STEP_MS_MAX);
  expect(terms().map((term) => term.split(" ")[0])).toEqual(["elected", "lost", "elected"]);
  const [first = 0n, , second = 0n] = terms().map((term) => BigInt(term.split(" ")[1] ?? 0));
  expect(second).toBeGreaterThan(first);
  expect(candidates.map(({ exitCode }) => exitCode)).toEqual([null, null, null]);
});
