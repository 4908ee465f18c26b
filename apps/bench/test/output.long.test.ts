import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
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
  "--json -, --html, --quick and --compare produce their documented output",
  async () => {
    const quick = ["--quick", "--strategies", "memory", "--scenarios", "package", "--rounds", "3"];
    const page = join(folder, "page.html");
    const first = new BenchProcess([...quick, "--json", "-", "--html", page]);
    expect(await first.exitCode(), first.stderr).toBe(0);
    const report = JSON.parse(first.stdout) as ScenarioResult;
    expect(report.notForGating).toBe(true);
    expect(first.stderr).toMatch(/package · as installed[\s\S]*Quick run: small differences/);
    expect(report.flags).toEqual(quick);
    const written = await readFile(page, "utf8");
    expect(written).toContain("Quick run: small differences are not significant.");
    expect(written).toContain(`npm run bench -- ${quick.join(" ")}`);

    const [result] = report.results;
    if (result === undefined) throw new Error("nothing was measured");
    const dependencies = { median: 7, min: 7, max: 7, rounds: 3 };
    const metrics = { ...result.metrics, runtimeDependencies: dependencies };
    const file = join(folder, "older.json");
    const older = { ...report, versions: { node: "1.2.3" }, results: [{ ...result, metrics }] };
    await writeFile(file, JSON.stringify(older));

    const second = new BenchProcess([...quick, "--compare", file]);
    expect(await second.exitCode(), second.stderr).toBe(0);
    expect(second.stdout).toMatch(/memory .*package · as installed · runtime dependencies .* 7 /);
    expect(second.stdout).toContain("1 of 3 ratios and counts changed beyond the noise.");
    expect(second.stdout).toContain(`Differs: node 1.2.3 → ${process.versions.node}`);

    const neither = new BenchProcess(["--compare", `${file},${file}`]);
    expect(await neither.exitCode(), neither.stderr).toBe(0);
    expect(neither.stdout).toContain("0 of 3 ratios and counts changed beyond the noise.");
  },
  RUN_MS_MAX,
);

test(
  "the overview compares the available backends and names the missing ones",
  async () => {
    const bench = new BenchProcess([], { HOLDFAST_SERVERS: "none" });
    expect(await bench.exitCode(), bench.stderr).toBe(0);
    expect(bench.stderr).toContain("skipping Redis: no server is available");
    expect(bench.stderr).not.toMatch(/^start/m);
    expect(bench.stdout).toMatch(/^\nBackends side by side\n/);
    expect(bench.stdout).toMatch(/Local files +│ +[\d.]+ [µm]s │ +[\d.]+ ms │ +[\d,.]+\/s │/);
    expect(bench.stdout).toMatch(/Local files +│ [\d,.]+ ms +│ no +│ no failover +│ file:/);
    expect(bench.stdout).toMatch(/^No server was available for redis-ioredis, .*kubernetes\.$/m);
    expect(bench.stdout).toContain(
      "Not available on Local files: FIFO order.\nThe other backends have every feature.\n",
    );
    expect(bench.stdout).toContain("Memory: locks apply only within one process.");
    expect(bench.stdout).toMatch(/ read docs\/backends\/comparison\.md\n$/);
  },
  RUN_MS_MAX,
);

test(
  "--overview runs the requested rounds, and writes the JSON and the page",
  async () => {
    const page = join(folder, "overview.html");
    const flags = ["--overview", "--rounds", "1"];
    const bench = new BenchProcess([...flags, "--json", "-", "--html", page], {
      HOLDFAST_SERVERS: "none",
    });
    expect(await bench.exitCode(), bench.stderr).toBe(0);
    expect(JSON.parse(bench.stdout)).toMatchObject({ complete: true, flags });
    expect(bench.stderr).toContain("Use --overview --rounds 3 or more.");
    expect(await readFile(page, "utf8")).toContain("Backends side by side");
  },
  RUN_MS_MAX,
);
