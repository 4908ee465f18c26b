import { hostname } from "node:os";
import { strategies, workloadStrategies } from "@holdfast/backends/bench/strategies";
import { expect, test } from "vitest";
import { published } from "../../test/published.ts";
import { parseRun } from "../cli/command-line.ts";
import { libraryOf } from "../harness/library.ts";
import { type PlanItem, sliceSeconds } from "../harness/rounds/plan.ts";
import { groupOf } from "../report/sections/backend-group.ts";
import {
  isOf,
  manyCallers,
  oneCaller,
  onePerProcess,
  oneWaiter,
} from "../scenarios/plans/named-variants.ts";
import { figureBlocks } from "./figure-blocks.ts";
import { HEADLINE_ROWS, UNFLUSHED } from "./headline.ts";
import { redact } from "./publishable.ts";
import { publishingItems as items, PUBLISHING_BUDGET_SECONDS } from "./publishing-plan.ts";

/** The published results that the plan measures again. */
const kept = published.results.filter((result) =>
  items.some(
    (item) => isOf(result, item) && item.strategies.some(({ id }) => id === result.strategy),
  ),
);

function idsOf(item: PlanItem): readonly string[] {
  return item.strategies.map(({ id }) => id);
}

test("every table has at least seven rounds", () => {
  expect(Math.min(...items.map(({ effort }) => effort?.rounds ?? 0))).toBeGreaterThanOrEqual(7);
});

test.each(HEADLINE_ROWS)("$namedVariant.label is measured with a noise control", (row) => {
  const table = items.find(({ variant, scenario }) =>
    isOf({ strategy: "", scenario: scenario.id, variant: variant.title }, row.namedVariant),
  );
  expect(table?.strategies.map(({ id }) => id)).toEqual(
    expect.arrayContaining([...row.strategyIds]),
  );
  expect(table?.effort?.isTimeOnly).toBeUndefined();
});

test("the plan keeps every published comparison in which another library was clearly faster", () => {
  const { peerWins } = figureBlocks(published);
  expect(peerWins).toContain("|");
  expect(figureBlocks({ ...published, results: kept })["peerWins"]).toBe(peerWins);
});

test("the plan fills every table of the benchmarks page", () => {
  expect(Object.values(figureBlocks({ results: kept }))).not.toContain("Not measured in this run.");
});

test("the plan covers every backend", () => {
  const planned = items.flatMap((item) => item.strategies.map(({ backend }) => backend));
  expect(new Set(planned)).toEqual(new Set(strategies.map(({ backend }) => backend)));
});

test("every table that compares libraries measures the plain pool beside advisory locks", () => {
  const compared = items.filter(({ strategies }) => strategies.some(({ isPeer }) => isPeer));
  const tables = compared.map(idsOf).filter((ids) => ids.includes("postgres"));
  expect(tables).toHaveLength(6);
  for (const ids of tables) expect(ids).toContain("pg-pool");
});

test.each([oneCaller, manyCallers, onePerProcess, oneWaiter])(
  "$label measures fencing: false and flushEachToken: false in the same table as the default",
  ({ variant }) => {
    const tables = items.filter((item) => item.variant === variant).map(idsOf);
    expect(tables).toContainEqual(
      expect.arrayContaining(["postgres", "postgres-unfenced", UNFLUSHED, "pg-pool"]),
    );
  },
);

test("the scenarios have every library of the workload, apart from its number of servers", () => {
  const titlesOf = (some: typeof strategies) =>
    new Set(some.filter(({ isPeer }) => isPeer).map(({ id }) => libraryOf(id).title));
  expect(titlesOf(strategies)).toEqual(titlesOf(workloadStrategies));
});

test("strategies that are divided by each other are in the same table", () => {
  const keys = items.flatMap((item) => [
    ...new Set(
      item.strategies.map(
        ({ id }) => `${item.scenario.id}, ${item.variant.title}: ${groupOf(id)?.id}`,
      ),
    ),
  ]);
  expect(keys).toEqual([...new Set(keys)]);
});

test("the expected durations fit into the budget and cover the slices of each table", () => {
  const total = items.reduce((sum, { expectedSeconds = Number.NaN }) => sum + expectedSeconds, 0);
  expect(total).toBeLessThan(PUBLISHING_BUDGET_SECONDS);
  for (const item of items) {
    const seconds = sliceSeconds({ items: [item], seconds: undefined, rounds: undefined });
    expect(seconds, item.variant.title).toBeLessThanOrEqual(item.expectedSeconds ?? 0);
  }
});

test("a selection outside the plan is rejected", () => {
  expect(() => parseRun(["--publish", "--scenarios", "pause"])).toThrow("remove --publish");
});

test("a published error message contains no path or host name", () => {
  const why = `cannot open '/var/locks/a' or C:\\locks\\a, held by ${hostname()}:12`;
  expect(redact(why)).toBe("cannot open 'PATH' or PATH, held by HOST:12");
});
