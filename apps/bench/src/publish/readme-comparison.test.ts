import { expect, test } from "vitest";
import { sampleRow, sampleWorkload } from "../../test/workload-sample.ts";
import type { Result } from "../harness/figures/outcome.ts";
import { spreadOf } from "../harness/figures/spread.ts";
import { onePerProcess } from "../scenarios/plans/named-variants.ts";
import { readmeComparison } from "./readme-comparison.ts";

const row = (id: string, p99Ms: number | null, group?: string) =>
  sampleRow(id, p99Ms, { roundP99Ms: [p99Ms], ...(group && { group }) });
const onRedis = [row("redis", 60), row("verrou", 700, "redis"), row("verrou-tuned", 70, "redis")];
const textOf = (...rows: typeof onRedis) => readmeComparison(sampleWorkload(rows), { results: [] });

function rateOf(strategy: string, rates: number[]): Result {
  return {
    strategy,
    scenario: onePerProcess.scenario.id,
    variant: onePerProcess.variant.title,
    params: {},
    ratios: {},
    metrics: { acquisitionsPerSecond: spreadOf(rates) },
    values: { acquisitionsPerSecond: rates },
  };
}

test.each([
  [70, "none is level with it and none is clearly faster"],
  [60, "1 is level with it and none is clearly faster"],
  [55, "none is level with it and 1 is clearly faster"],
])("against a library with a p99 of %i ms, %s", (p99Ms, text) => {
  expect(textOf(...onRedis, row("other", p99Ms, "redis"))).toContain(
    `Of 2 other libraries with their best settings, ${text}.`,
  );
});

test("a library with a far lower p99 is not level because of one round", () => {
  const own = sampleRow("redis", 1_970, { roundP99Ms: [1_970, 1_970, 50, 1_970, 1_970] });
  const other = sampleRow("other", 60, { group: "redis", roundP99Ms: [60, 60, 60, 60, 60] });
  expect(textOf(own, other)).toContain(
    "none is level with it and none is clearly faster.\nThe rounds vary too much to rank 1 of them.",
  );
});

test("Redlock with a server down appears only if it was measured", () => {
  const healthy = [
    ...onRedis,
    row("redlock", 80),
    row("a", 75, "redlock"),
    row("b", 90, "redlock"),
  ];
  const down = [...healthy, row("redlock-one-down", 95), row("c", null, "redlock-one-down")];
  expect(textOf(...healthy)).toContain("**p99 wait:** on Redlock, 80.0 ms against 75.0 ms for a.");
  expect(textOf(...down)).toContain(
    "servers down, 95.0 ms, while requests fail in every other library.",
  );
  expect(textOf(...down, row("d", 85, "redlock-one-down"))).toContain(
    "servers down, 95.0 ms against 85.0 ms for d.",
  );
});

test.each([
  ["Slower", [590, 590]],
  ["Level", [370, 390]],
  ["Faster", [200, 200]],
])("a scenario is listed as %s against a library with the rates %j", (verdict, rates) => {
  const results = [rateOf("redis-ioredis", [380, 380]), rateOf("verrou-tuned", rates)];
  expect(readmeComparison(sampleWorkload(onRedis), { results })).toContain(
    `**${verdict} on Redis:** one caller per process`,
  );
});

test("a loss that failed its noise check is shown as approximate", () => {
  const own = rateOf("redis-ioredis", [380, 380]);
  const noise = [
    {
      ...own,
      ratios: { acquisitionsPerSecond: spreadOf([0.5, 2]) },
      tooNoisy: ["acquisitionsPerSecond"],
    },
  ];
  const results = [own, rateOf("verrou-tuned", [590, 590])];
  expect(readmeComparison(sampleWorkload(onRedis), { results, noise })).toContain(
    "(roughly 380/s against 590/s)",
  );
});
