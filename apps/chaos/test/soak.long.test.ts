import { type ChildProcessByStdio, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { fixtureOf } from "@holdfast/backends";
import { processTree, until } from "@holdfast/test-servers";
import { afterEach, describe, expect, test } from "vitest";
// Imported from dist, because it forks the compiled worker.
import { soak } from "../dist/soak/soak.js";
import { isClean, type SoakResult } from "../dist/soak/soak-result.js";

const MAIN = fileURLToPath(new URL("../dist/soak/soak-main.js", import.meta.url));
const LEAKING_WORKER = fileURLToPath(new URL("leaking-worker.mjs", import.meta.url));
const TASK = {
  fixture: fixtureOf("redis"),
  callerCount: 32,
  sampleCount: 10,
  settleMsMax: 20_000,
} as const;

describe("a short soak on Redis", () => {
  test("G-09 exercises every kind of call and leaves nothing behind", async () => {
    const result = await soak({ ...TASK, cycleCount: 5_000 });
    expect(result.leftovers).toEqual([]);
    expect(isClean(result)).toBe(true);
    expect(result.cycles).toBeGreaterThanOrEqual(5_000);
    expect(result.serverCycles).toBeGreaterThan(2_500);
    expect(result.localCycles).toBeGreaterThan(0);
    expect(result.withdrawn).toBeGreaterThan(0);
    expect(result.renewals).toBeGreaterThan(0);
    expect(result.samples).toHaveLength(TASK.sampleCount);
  });

  test("closes and reports partial results when interrupted", async () => {
    const ending = new AbortController();
    const onProgress = (cycles: number): void => {
      if (cycles > 0) ending.abort();
    };
    const watched = { signal: ending.signal, onProgress };
    const result = await soak({ ...TASK, ...watched, cycleCount: 1_000_000 });
    expect(result).toMatchObject({ isInterrupted: true, leftovers: [] });
    expect(result.cycles).toBeGreaterThan(0);
  });
});

describe("a soak detects", () => {
  afterEach(() => {
    delete process.env["HOLDFAST_TEST_LEAK"];
  });

  test.each(["heap", "buffer"])("memory that grows with every cycle: %s", async (leak) => {
    const result = await leaking(leak, 5_000);
    expect(result.slope.verdict).toBe("leaks");
    expect(isClean(result)).toBe(false);
  });

  test.each([
    ["key", "key holdfast:{left}"],
    ["tombstone", "key holdfast:{left}:t:abc without a TTL"],
    ["driver's listener", "listeners on the user's drivers"],
    ["signal's listener", "listeners on the callers' signal"],
    ["timer", "timer more than before"],
    ["connection", "client id="],
  ])("a single leftover: %s", async (leak, what) => {
    const result = await leaking(leak, 200);
    expect(result.leftovers).toContainEqual(expect.stringContaining(what));
    expect(isClean(result)).toBe(false);
  });
});

describe("the soak command", () => {
  test.each([
    [["--backend", "abacus"], "--backend takes file, redis, "],
    [["--cycles", "many"], "--cycles takes a whole number from 100 to 1000000000"],
    [["--json", "/nowhere/at/all.json"], "its folder does not exist"],
    [["--minutes", "5"], "unknown flag --minutes; flags are"],
    [["now"], 'unexpected argument "now"'],
  ])("rejects %j", async (args, why) => {
    const { code, stderr } = await run(args);
    expect(stderr).toContain(why);
    expect(code).toBe(64);
  });

  test("without servers it reports that and exits with 69", async () => {
    const env = { ...process.env, HOLDFAST_SERVERS: "none", CI: "" };
    const { code, stderr } = await run(["--backend", "redis"], env);
    expect(stderr).toMatch(/^soak: NO REDIS SERVER:/m);
    expect(code).toBe(69);
  });

  test("prints its progress and its result", async () => {
    expect((await run(["--help"])).stdout).toContain("--cycles n");
    const { code, stdout } = await run(["--backend", "memory", "--cycles", "1000"]);
    expect(stdout).toContain("no leftovers\nclean\n");
    expect(code).toBe(0);
  });
});

test.each(["memory", "redis"])(
  "Ctrl-C stops a soak on %s with partial results and no remaining process",
  async (backend) => {
    const child = start(["--backend", backend, "--cycles", "100000000"]);
    const { pid = 0 } = child;
    await until("the worker has started", async () => (await processTree(pid)).some(isWorker));
    const tree = await processTree(pid);
    // Signal the whole process group, as a terminal does.
    process.kill(-pid, "SIGINT");
    const { code, stdout } = await ended(child);
    expect(stdout).toContain("no leftovers\nclean, ended early\n");
    expect(code).toBe(130);
    expect(tree.filter(isRunning)).toEqual([]);
  },
);

async function leaking(leak: string, cycleCount: number): Promise<SoakResult> {
  process.env["HOLDFAST_TEST_LEAK"] = leak;
  // A short timeout is enough, because leaked resources never disappear.
  const settleMsMax = 1_000;
  return await soak({ ...TASK, cycleCount, settleMsMax, workerFile: LEAKING_WORKER });
}

interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

async function run(args: readonly string[], env?: NodeJS.ProcessEnv): Promise<Ended> {
  return await ended(start(args, env));
}

type Started = ChildProcessByStdio<null, Readable, Readable>;

function start(args: readonly string[], env: NodeJS.ProcessEnv = process.env): Started {
  return spawn(process.execPath, [MAIN, ...args], {
    detached: true,
    env,
    stdio: ["ignore", "pipe", "pipe"],
  });
}

async function ended(child: Started): Promise<Ended> {
  const closed = once(child, "close");
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr)]);
  const [code] = (await closed) as [number | null];
  return { code, stdout, stderr };
}

/** Once the worker has started, it is outside its parent's process group. */
function isWorker(pid: number): boolean {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, "utf8").includes("soak-worker");
  } catch {
    return false;
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}
