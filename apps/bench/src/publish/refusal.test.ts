import { expect, test } from "vitest";
import { published } from "../../test/published.ts";
import { parseRun } from "../cli/command-line.ts";
import { exitCodeOf, withVerdicts } from "../cli/run-command.ts";
import type { Control, Result } from "../harness/figures/outcome.ts";
import { spreadOf } from "../harness/figures/spread.ts";
import type { ScenarioResult } from "../scenarios/run/scenario-result.ts";
import { generatedFiles } from "./generated-files.ts";
import { HEADLINE_ROWS } from "./headline.ts";
import { isOnlyNoisy, noiseIn } from "./refusal.ts";
import { measuredText } from "./source-text.ts";

const keyed = HEADLINE_ROWS.map(({ namedVariant: { scenario, variant }, strategyIds }) => ({
  key: { scenario: scenario.id, variant: variant.title },
  strategyIds,
}));

const { refused: _, ...measured } = published;
const sound: ScenarioResult = {
  ...measured,
  versions: { node: "24.0.0" },
  results: keyed.flatMap(({ key, strategyIds }) =>
    strategyIds.map((strategy) => ({
      ...key,
      strategy,
      params: {},
      metrics: {},
      ratios: {},
      values: { any: [1, 1, 1, 1, 1, 1, 1] },
      details: { warmUpCycles: { "1 caller": 6_000, "64 callers": 60_000 }[key.variant] ?? 0 },
    })),
  ),
  noise: keyed.map(({ key }) => ({ ...key, strategy: "raw-ioredis", ratios: {}, tooNoisy: [] })),
};

function withResult(strategy: string, variant: string, change: Partial<Result>): ScenarioResult {
  const results = sound.results.map((one) =>
    one.strategy === strategy && one.variant === variant ? { ...one, ...change } : one,
  );
  return { ...sound, results };
}

function withNoisy(metric: string): ScenarioResult {
  const change: Partial<Control> = {
    ratios: { [metric]: spreadOf([0.98, 1.2, 2.21]) },
    tooNoisy: [metric],
  };
  const noise = sound.noise.map((one) =>
    one.variant === "1 caller" ? { ...one, ...change } : one,
  );
  return { ...sound, noise };
}

test.each<[string, ScenarioResult]>([
  ["quiet, warm and complete", sound],
  ["noisy only in a metric that is not checked", withNoisy("serverCpuUsPerCycle")],
])("a run that is %s is accepted", (_title, report) => {
  const judged = withVerdicts(report, parseRun(["--publish"]));
  expect(judged.refused).toBeUndefined();
  expect(exitCodeOf(judged)).toBe(0);
  expect(measuredText(judged)).not.toContain("This run");
});

test.each<[string, ScenarioResult]>([
  [
    "redis-ioredis ran 59,999 of 60,000 warm-up cycles in “64 free locks”",
    withResult("redis-ioredis", "64 callers", { details: { warmUpCycles: 59_999 } }),
  ],
  [
    "verrou ran 5,999 of 6,000 warm-up cycles in “free lock”",
    withResult("verrou", "1 caller", { details: { warmUpCycles: 5_999 } }),
  ],
  [
    "1 of 20 results have fewer than 7",
    withResult("verrou", "1 caller", { values: { any: [1, 1, 1, 1, 1, 1] } }),
  ],
  ["no result for verrou in “free lock”", withResult("verrou", "1 caller", { strategy: "memory" })],
  ["no control was measured", { ...sound, noise: sound.noise.slice(1) }],
  ["it did not finish", { ...sound, complete: false }],
])("--publish refuses a run with the reason '%s'", (reason, report) => {
  const judged = withVerdicts(report, parseRun(["--publish"]));
  expect(judged.refused).toEqual([expect.stringContaining(reason)]);
  expect(exitCodeOf(judged)).toBe(1);
  expect(() => generatedFiles(judged)).toThrow(reason);
});

test("metrics with the same noise are reported once", () => {
  const ratio = spreadOf([0.6, 0.9, 1.1]);
  const metrics = ["acquired", "newHolders"];
  const change = { ratios: { acquired: ratio, newHolders: ratio }, tooNoisy: metrics };
  const noise = sound.noise.slice(0, 1).map((control) => ({ ...control, ...change }));
  const rows = HEADLINE_ROWS.slice(0, 1).map((row) => ({ ...row, metrics }));
  expect(rows.flatMap((row) => noiseIn({ noise }, row))).toEqual([
    expect.stringContaining("0.90 (0.60–1.10)"),
  ]);
});

test("--publish refuses a noisy run, whose other rows can be published only if it has no other flaw", () => {
  const judged = withVerdicts(withNoisy("p50Us"), parseRun(["--publish"]));
  expect(judged.refused).toEqual([
    "This run failed its noise check: the ratio between two measurements of raw-ioredis was 1.20 (0.98–2.21) in “free lock”.",
  ]);
  expect([exitCodeOf(judged), isOnlyNoisy(judged)]).toEqual([1, true]);
  const unfinished = withVerdicts({ ...judged, complete: false }, parseRun(["--publish"]));
  expect(() => generatedFiles(unfinished)).toThrow("it did not finish");
});

test("a rehearsal succeeds, but cannot be published", () => {
  const judged = withVerdicts(sound, parseRun(["--publish", "--scenarios", "uncontended"]));
  expect(exitCodeOf(judged)).toBe(0);
  expect(() => generatedFiles(judged)).toThrow("rehearsal");
});

test("a run without --publish is never refused", () => {
  expect(withVerdicts(withNoisy("p50Us"), parseRun(["--full"])).refused).toBeUndefined();
});

test("the pages that show a noisy row have a warning, and the benchmarks page repeats it below that table", () => {
  const flawed = { ...measured, noise: withNoisy("p50Us").noise };
  const pages = generatedFiles(flawed).filter(({ path }) => path.endsWith(".md"));
  const warned = pages.filter(({ text }) => /This (?:run|table) failed its noise check/.test(text));
  expect(warned.map(({ path }) => path)).toEqual([
    "docs/backends/comparison.md",
    "docs/internals/benchmarks.md",
  ]);
  const blocks = pages.at(-1)?.text.split("<!-- bench:") ?? [];
  expect(blocks.filter((block) => block.includes("failed its noise check"))).toEqual([
    expect.stringMatching(/^source .*in “free lock”/s),
    expect.stringMatching(
      /^oneCaller .*the ratio between two measurements of raw-ioredis was 1\.20 \(0\.98–2\.21\)/s,
    ),
  ]);
});
