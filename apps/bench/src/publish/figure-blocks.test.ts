import { expect, test } from "vitest";
import type { Result } from "../harness/figures/outcome.ts";
import { spreadOf } from "../harness/figures/spread.ts";
import {
  contention,
  distant,
  type NamedVariant,
  noLocalHandoff,
  oneCaller,
} from "../scenarios/plans/named-variants.ts";
import { figureBlocks } from "./figure-blocks.ts";

function resultsOf(
  { scenario, variant }: NamedVariant,
  metric: string,
  rounds: Record<string, number[]>,
): Result[] {
  return Object.entries(rounds).map(([strategy, values]) => ({
    strategy,
    scenario: scenario.id,
    variant: variant.title,
    params: {},
    ratios: {},
    metrics: { [metric]: spreadOf(values) },
    values: { [metric]: values },
  }));
}

function rowsOf(table = ""): string[][] {
  return table
    .split("\n")
    .slice(2)
    .map((line) =>
      line
        .split("|")
        .slice(1, -1)
        .map((cell) => cell.trim()),
    );
}

test("a library wins with a lower time or a higher rate, on the same servers and at the same latency", () => {
  const results = [
    ...resultsOf(oneCaller, "p50Us", {
      "redis-ioredis": [120, 300, 110],
      "redis-semaphore": [200, 400, 200],
      verrou: [100, 200, 100],
      "async-lock": [1, 1, 1],
      postgres: [110, 120, 90],
      "pg-mutex-lock": [100, 100, 100],
    }),
    ...resultsOf(distant(oneCaller), "p50Us", {
      "redis-ioredis": [4_000, 4_000],
      verrou: [5_000, 5_000],
    }),
    ...resultsOf(contention, "switchesPerSecond", {
      "redis-ioredis": [800, 800],
      verrou: [200, 200],
      etcd: [100, 100],
      "etcd3-lock": [200, 200],
    }),
  ];
  const { peerWins } = figureBlocks({ results });
  expect(rowsOf(peerWins)).toEqual([
    ["redis-ioredis: free lock", "120 µs", "verrou", "100 µs", "1.2 (1.1–1.5)"],
    ["etcd: contended lock", "100/s", "etcd3-lock", "200/s", "0.50"],
  ]);
});

test("a table that had time for only one round has no winner", () => {
  const results = resultsOf(oneCaller, "p50Us", { "redis-ioredis": [101], verrou: [100] });
  expect(figureBlocks({ results })["peerWins"]).toContain("No other library was clearly faster");
});

test.each([
  [800, 650, "25%"],
  [800, 100, "all"],
  [800, 900, "none"],
  [150, 100, "no lead"],
])(
  "with %i new holders (%i without local hand-off) against a peer's 200, local hand-off explains %s of the advantage",
  (usual, strict, share) => {
    const results = [
      ...resultsOf(contention, "switchesPerSecond", { "redis-ioredis": [usual], verrou: [200] }),
      ...resultsOf(noLocalHandoff, "switchesPerSecond", { "redis-ioredis": [strict] }),
    ];
    expect(rowsOf(figureBlocks({ results })["localHandoff"])[0]?.[4]).toBe(share);
  },
);

test("a table that the run did not reach is marked as not measured", () => {
  expect(figureBlocks({ results: [] })["lockTypes"]).toBe("Not measured in this run.");
});
