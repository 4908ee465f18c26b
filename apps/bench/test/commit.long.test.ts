import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startEtcd, startPostgres } from "@holdfast/test-servers";
import { expect, onTestFinished, test } from "vitest";
import type { ScenarioResult } from "../src/scenarios/run/scenario-result.ts";
import { BenchProcess } from "./bench-process.ts";
import { medianIn } from "./measured.ts";
import { SHORT, WorkloadProcess } from "./workload-process.ts";

/** Long enough that the noise of a busy machine stays below a quarter of it. */
const COMMIT_MS = 40;
const SLOW = { fsync: "on", commit_siblings: "0", commit_delay: String(COMMIT_MS * 1_000) };
const COMMIT = ["--commit", `${COMMIT_MS}ms`];
const nearCommit = expect.toSatisfy((ms: number) => Math.abs(ms - COMMIT_MS) <= COMMIT_MS / 4);

test("--commit slows the grants on PostgreSQL, and the other rows state that it is not set", async () => {
  const strategies = ["--strategies", "postgres,postgres-table,etcd"];
  const bench = new WorkloadProcess([...SHORT, ...strategies, ...COMMIT, "--latency", "1ms"]);
  const { commits, rows } = await bench.result();
  expect(commits?.times.toSorted((a, b) => a.id.localeCompare(b.id))).toEqual([
    { id: "etcd", isSet: false, measuredMs: expect.any(Number) },
    { id: "postgres", isSet: true, measuredMs: nearCommit },
    { id: "postgres-table", isSet: true, measuredMs: nearCommit },
  ]);
  for (const { p50Ms } of rows.filter(({ id }) => id !== "etcd"))
    expect(p50Ms).toBeGreaterThan(0.75 * COMMIT_MS);
  expect(bench.stderr).toMatch(/│ etcd \(commit not set\) /);
  expect(bench.stderr).toMatch(/to each round trip\.\nA commit took [\d.]+ ms on /);
});

test("--commit applies to the scenarios, for the raw driver too", async () => {
  const flags = "--strategies raw-postgres-table,memory --scenarios uncontended --quick --rounds 1";
  const bench = new BenchProcess([...flags.split(" "), ...COMMIT, "--json", "-"]);
  expect(await bench.exitCode(), bench.stderr).toBe(0);
  const { results } = JSON.parse(bench.stdout) as ScenarioResult;
  const raw = results.find(({ strategy }) => strategy === "raw-postgres-table");
  expect(raw && medianIn(raw, "p50Us")).toBeGreaterThan(1_500 * COMMIT_MS);
  expect(bench.stderr).toMatch(
    /memory \(commit not set\).*raw-postgres-table \([\d.]+ ms commit\)/s,
  );
});

test("the commit time of a user's server is measured over its TLS settings, and never set", async () => {
  await using server = await startPostgres({ settings: SLOW, tls: true });
  await using etcd = await startEtcd();
  await server.query("CREATE ROLE shop LOGIN");
  const folder = await mkdtemp(join(tmpdir(), "holdfast-bench-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const config = join(folder, "holdfast.config.json");
  const url = `${server.url.replace("postgres@", "shop@")}?sslmode=verify-full`;
  await writeFile(config, JSON.stringify({ backends: { shop: { url, tls: { ca: server.ca } } } }));
  const table = `${server.url.replace("postgres:", "postgres+table:")}?table=jobs`;
  const backends = [
    "--url",
    table,
    "--url",
    `etcd://${etcd.host}:${etcd.port}`,
    "--config",
    config,
    "--backend",
    "shop",
  ];
  const bench = new WorkloadProcess([...SHORT, ...backends, "--commit", "90ms"]);
  expect((await bench.result()).commits?.times).toEqual([
    { id: "postgres+table", isSet: false, measuredMs: nearCommit },
    { id: "etcd", isSet: false, measuredMs: expect.any(Number) },
    { id: "shop", isSet: false, measuredMs: nearCommit },
  ]);
  expect(bench.stderr).toContain("shop (commit not set)");
  expect(
    await server.query(
      "SELECT FROM pg_db_role_setting UNION ALL SELECT FROM pg_largeobject_metadata",
    ),
  ).toEqual([]);
});

test("the commit time of advisory locks excludes a synchronous standby, for which they do not wait", async () => {
  await using server = await startPostgres({
    settings: { synchronous_standby_names: "absent", synchronous_commit: "local" },
  });
  const bench = new WorkloadProcess([...SHORT, "--url", server.url]);
  expect((await bench.result()).commits?.times).toEqual([
    { id: "postgres", isSet: false, measuredMs: expect.any(Number) },
  ]);
  const waiting = "SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
  expect(await server.query(waiting)).toEqual([]);
});

test("the scenarios print a user's commit time without the flag, or why it is unknown", async () => {
  await using server = await startPostgres({ settings: SLOW });
  await server.query("CREATE ROLE shop LOGIN; REVOKE ALL ON FUNCTION lo_create FROM PUBLIC");
  const outputOf = async (url: string): Promise<string> => {
    const flags = "--strategies raw-pg --scenarios uncontended --quick --rounds 1";
    const bench = new BenchProcess([...flags.split(" "), "--url", url]);
    expect(await bench.exitCode(), bench.stderr).toBe(0);
    return bench.stdout;
  };
  const [, printedMs] =
    /A commit took ([\d.]+) ms on postgres/.exec(await outputOf(server.url)) ?? [];
  expect(Number(printedMs)).toEqual(nearCommit);
  expect(await outputOf(server.url.replace("postgres@", "shop@"))).toContain(
    "The commit time of postgres is unknown: permission denied",
  );
});
