import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { ScenarioResult } from "../src/scenarios/run/scenario-result.ts";
import { BenchProcess } from "./bench-process.ts";

const RUN_MS_MAX = 180_000;

let folder: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "holdfast-bench-"));
});

afterAll(() => rm(folder, { recursive: true, force: true }));

test(
  "--gate measures and checks the targets of the selected strategies",
  async () => {
    const file = join(folder, "gate.json");
    const bench = new BenchProcess([
      "--gate",
      "--strategies",
      "memory,async-mutex",
      "--scenarios",
      "contended,local",
      "--rounds",
      "5",
      "--json",
      file,
    ]);
    const code = await bench.exitCode();
    const { results, gates = [] } = JSON.parse(await readFile(file, "utf8")) as ScenarioResult;
    // Peers are included in published scenarios, and memory has no target in `local`.
    expect(results.map(({ strategy, scenario }) => [strategy, scenario])).toEqual([
      ["memory", "contended"],
      ["async-mutex", "contended"],
    ]);
    const verdictOf = (strategy: string, metric: string) =>
      gates.find(({ row }) => row.strategy === strategy && row.metric === metric)?.verdict;
    expect(verdictOf("memory", "overlaps")).toBe("holds");
    expect(verdictOf("redis-ioredis", "overlaps")).toBe("not measured");
    expect(code).toBe(gates.some(({ verdict }) => verdict === "misses") ? 1 : 0);
    expect(bench.stdout).toMatch(/T\d+\.\d+ .*memory, contended · .*: overlaps .* = 0 /);
    expect(bench.stdout).toMatch(/^\d+ met · .*\d+ not measured\. The gate (passed|failed)/m);
  },
  RUN_MS_MAX,
);

test(
  "the gate fails with an explanation if nothing was measured",
  async () => {
    const flags = ["--gate", "--strategies", "redis-ioredis", "--scenarios", "uncontended"];
    const bench = new BenchProcess(flags, { HOLDFAST_SERVERS: "none" });
    expect(await bench.exitCode(), bench.stderr).toBe(1);
    expect(bench.stdout).toContain("Nothing was measured, so the gate failed.");
    expect(bench.stdout).not.toContain("The gate passed.");
  },
  RUN_MS_MAX,
);
