import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { BenchProcess } from "../../apps/bench/test/bench-process.ts";

/** A result file of the released benchmark, with most of its figures removed. */
const RESULT = fileURLToPath(new URL("stored/benchmark-result.json", import.meta.url));
/** A result of `--workload` in 1.0.0, with only its first two rows. */
const WORKLOAD = fileURLToPath(new URL("stored/workload-result.json", import.meta.url));
/** A result of `--workload` in 3.0.0. */
const RECENT_WORKLOAD = fileURLToPath(
  new URL("stored/workload-result-3.0.0.json", import.meta.url),
);
const folder = mkdtempSync(path.join(tmpdir(), "holdfast-result-"));
afterAll(() => rmSync(folder, { recursive: true }));

test("a released benchmark result can be compared and rendered as HTML", async () => {
  const page = path.join(folder, "page.html");
  const comparing = new BenchProcess(["--compare", `${RESULT},${RESULT}`]);
  const drawing = new BenchProcess(["--from", RESULT, "--html", page]);
  expect(await comparing.exitCode(), comparing.stderr).toBe(0);
  expect(comparing.stdout).toMatch(/^0 of [1-9]\d* ratios and counts changed/m);
  expect(await drawing.exitCode(), drawing.stderr).toBe(0);
  expect(readFileSync(page, "utf8")).toMatch(
    /P1\.1<\/th><td>redis-ioredis.*?<td>1\.76<\/td><td>1\.36–2\.44<\/td>/,
  );
});

test("a released workload result can be rendered as HTML", async () => {
  const page = path.join(folder, "workload.html");
  const drawing = new BenchProcess(["--from", WORKLOAD, "--html", page]);
  expect(await drawing.exitCode(), drawing.stderr).toBe(0);
  expect(readFileSync(page, "utf8")).toMatch(/Redis.*?55\.3 ms.*?redlock 4.*?926 ms/s);
});

test("a workload of 3.0.0 keeps its verdict and its titles, and compares with one of 1.0.0", async () => {
  const page = path.join(folder, "recent.html");
  const drawing = new BenchProcess(["--from", RECENT_WORKLOAD, "--html", page]);
  const comparing = new BenchProcess(["--compare", `${WORKLOAD},${RECENT_WORKLOAD}`]);
  expect(await drawing.exitCode(), drawing.stderr).toBe(0);
  expect(readFileSync(page, "utf8")).toContain(
    "PostgreSQL advisory locks is fastest, with a p99 wait of 73.8 ms.",
  );
  expect(await comparing.exitCode(), comparing.stderr).toBe(0);
  expect(comparing.stdout).toMatch(/added latency: none → 1\.16 ms.*73\.8 ms/s);
});
