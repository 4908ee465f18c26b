import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { connectLocks } from "../../packages/config/dist/index.js";
import { adaptersFolder, type Deployment, fixtureOf } from "../../tools/backends/dist/index.js";
import { Stopwatch, until } from "../../tools/test-servers/dist/index.js";

const PAGE = new URL("../../docs/concepts/ttl-and-timeouts.md", import.meta.url);
/** The table has whole seconds, and omits the hand-off itself. */
const HAND_OFF_MS_MAX = 1_000;
/** Bounds the steps that the table does not cover. */
const STEP_MS_MAX = 120_000;
const WAITER = `
  import { connectLocks } from "@holdfast/config";
  const locks = await connectLocks(process.argv[1]);
  await locks.acquire(process.argv[2]);`;

const FAILURES = [
  { failure: "killed", signal: "SIGKILL" },
  { failure: "paused", signal: "SIGSTOP" },
] as const;
const BACKENDS = ["redis", "redlock", "postgres", "postgres-table", "etcd"];
const cases = BACKENDS.flatMap((id) => FAILURES.map((failure) => ({ id, ...failure })));

// Starting a server can block the event loop, which would hide a delay from the stopwatch of another case.
const deployments = new Map<string, Deployment>();
beforeAll(async () => {
  for (const id of BACKENDS) deployments.set(id, await fixtureOf(id).start());
});
afterAll(() => Promise.all([...deployments.values()].map((each) => each[Symbol.asyncDispose]())));

/** Reads the table of recovery times, in the row that links to the backend's page. */
function documentedMs(id: string, column: string): number {
  const rows = readFileSync(PAGE, "utf8")
    .split("\n")
    .map((line) => line.split(/\s*\|\s*/));
  const index = rows.find((cells) => cells.includes(column))?.indexOf(column) ?? -1;
  const cell = rows.find(([, backend]) => backend?.includes(`/${id}.md`))?.[index] ?? "";
  expect(cell).toMatch(/^(No delay|\d+ second)/);
  return cell === "No delay" ? 0 : Number.parseInt(cell, 10) * 1_000;
}

test.concurrent.for(cases)(
  "$id: the waiter behind a $failure waiter gets the lock within the documented time",
  async ({ id, failure, signal }, { annotate, onTestFinished }) => {
    const limitMs = documentedMs(id, `Waiter ${failure}`) + HAND_OFF_MS_MAX;
    const { url } = deployments.get(id) as Deployment;
    const name = `job/${failure}`;
    const options = { cwd: adaptersFolder };
    await using holder = await connectLocks(url, options);
    await using next = await connectLocks(url, options);
    const queued = (count: number) =>
      until(
        `the queue's length is ${count}`,
        async () => (await holder.inspect(name)).waiters === count,
        STEP_MS_MAX,
      );

    const lease = await holder.acquire(name);
    const args = ["--input-type=module", "-e", WAITER, url, name];
    const first = spawn(process.execPath, args, { ...options, stdio: "inherit" });
    onTestFinished(() => void first.kill("SIGKILL"));
    await queued(1);
    const waiting = next.acquire(name, { waitMs: STEP_MS_MAX });
    await Promise.race([waiting, queued(2)]);

    expect(first.kill(signal)).toBe(true);
    if (failure === "killed") await until("the waiter has ended", () => first.signalCode !== null);
    expect(await lease.release()).toBe("released");
    using stopwatch = new Stopwatch();
    await waiting;
    const unusedMs = stopwatch.runningMs;
    await annotate(`unused for ${Math.round(unusedMs)} ms`);
    expect(unusedMs).toBeLessThan(limitMs);
  },
);
