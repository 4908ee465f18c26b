import { expect, test } from "vitest";
import type { Result } from "../method/outcome.ts";
import { overviewSummary } from "./overview-summary.ts";

function result(strategy: string, metric: string, median: number): Result {
  const spread = { median, min: median, max: median, rounds: 1 };
  const key = { strategy, scenario: "", variant: "" };
  return { ...key, params: {}, metrics: { [metric]: spread }, ratios: {}, values: {} };
}

test("the summary names the fastest strategy per scope and the range of hand-off times", () => {
  const results = [
    result("memory", "p50Us", 1),
    result("etcd", "p50Us", 3_000),
    result("redis-ioredis", "p50Us", 110),
    result("file", "handoffP50Ms", 1.5),
    result("etcd", "handoffP50Ms", 12),
  ];
  expect(overviewSummary(results)).toBe(
    "Summary: acquiring and releasing a free lock takes 1.00 µs within one process (memory), 110 µs across hosts (redis-ioredis); " +
      "a hand-off to a waiting process takes 1.50 ms (file) to 12.0 ms (etcd).",
  );
  expect(overviewSummary(results.slice(0, 1))).toMatch(
    /takes 1.00 µs within one process \(memory\)\.$/,
  );
  expect(overviewSummary([])).toBe("Nothing was measured.");
  const onlyFile = results.filter(({ strategy }) => ["memory", "file"].includes(strategy));
  expect(overviewSummary(onlyFile)).toMatch(/a waiting process takes 1\.50 ms \(file\)\.$/);
});
