import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "vitest";
import type { Result } from "../src/harness/figures/outcome.ts";
import type { ScenarioResult } from "../src/scenarios/run/scenario-result.ts";
import { BenchProcess } from "./bench-process.ts";

/** Matches the message for a missing server. A test that throws it counts as not run. */
const NO_SERVER = /^NO [A-Z]+ SERVER\b/;

/** The timeout for one benchmark run in these tests. */
export const RUN_MS_MAX = 120_000;

/** Runs the benchmark and returns its results. Fails the test if the run fails or skips a measurement. */
export async function measured(...args: readonly string[]): Promise<readonly Result[]> {
  const folder = await mkdtemp(join(tmpdir(), "holdfast-bench-"));
  try {
    const file = join(folder, "report.json");
    const bench = new BenchProcess([...args, "--json", file]);
    expect(await bench.exitCode(), bench.stderr).toBe(0);
    const { results, notMeasured } = JSON.parse(await readFile(file, "utf8")) as ScenarioResult;
    const noServer = notMeasured.find(({ why }) => NO_SERVER.test(why));
    if (noServer !== undefined) throw new Error(noServer.why);
    expect(notMeasured).toEqual([]);
    return results;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Returns the median of a metric, or undefined if the result lacks it. */
export function medianIn({ metrics }: Result, metric: string): number | undefined {
  return metrics[metric]?.median;
}
