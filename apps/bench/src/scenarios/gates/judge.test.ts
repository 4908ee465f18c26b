import { strategies } from "@holdfast/backends/bench/strategies";
import { expect, test } from "vitest";
import type { Gap, Outcome, Result } from "../../harness/figures/outcome.ts";
import { scenarios } from "../all.ts";
import { countGates, gates } from "./gates.ts";
import { gatePlanItems, judge, judgeCounts } from "./judge.ts";
import { type Comparison, type GateRow, hasGateFailed, type Judgement } from "./judgement.ts";

const key = { strategy: "own", scenario: "s", variant: "v" };
const row: GateRow = {
  ...key,
  id: "T1.1",
  text: "own: m",
  metric: "m",
  comparison: "at most",
  must: 2,
};
const nothing: Outcome = { results: [], noise: [], cannot: [], notMeasured: [] };

function result(...m: readonly (number | null)[]): Result {
  return { ...key, params: {}, metrics: {}, ratios: {}, values: { m } };
}

function judged(change: Partial<GateRow>, found: Partial<Outcome>): Judgement | undefined {
  return judge({ ...nothing, ...found }, [{ ...row, ...change }])[0];
}

test.each<[Comparison, readonly (number | null)[], string]>([
  ["at most", [1, 2, 9], "holds"],
  ["at most", [1, 3, 3], "misses"],
  ["at least", [0, 2, 2], "holds"],
  ["at least", [1, 1, 5], "misses"],
  ["exactly", [2, null, 2], "holds"],
  ["exactly", [2, 2, 2, 2, 3], "misses"],
])("the target '%s 2' with the rounds %j has the verdict '%s'", (comparison, rounds, verdict) => {
  expect(judged({ comparison }, { results: [result(...rounds)] })).toMatchObject({ verdict });
});

test("a target without a value is not measured, and a failed measurement misses its target", () => {
  const gap: Gap = { ...key, kind: "absent", why: "no server" };
  expect(judged({}, { results: [result(null)] })).toMatchObject({ verdict: "not measured" });
  expect(judged({}, {})).toMatchObject({ why: "not selected for this run" });
  expect(judged({}, { notMeasured: [gap] })).toMatchObject({ why: "no server" });
  expect(judged({}, { notMeasured: [{ ...gap, kind: "failed", why: "lost" }] })).toMatchObject({
    verdict: "misses",
    why: "the measurement failed: lost",
  });
});

test("the gate fails if a target is missed or nothing was measured", () => {
  const judgement = (verdict: Judgement["verdict"]): Judgement => ({ row, verdict });
  expect(hasGateFailed([judgement("holds"), judgement("not measured")])).toBe(false);
  expect(hasGateFailed([judgement("holds"), judgement("misses")])).toBe(true);
  expect(hasGateFailed([judgement("not measured")])).toBe(true);
});

test("every target refers to an existing strategy, variant and metric", () => {
  expect(new Set(gates.map(({ id }) => id)).size).toBe(gates.length);
  const wrong = gates.filter(({ strategy: id, ...target }) => {
    const strategy = strategies.find((one) => one.id === id);
    const scenario = scenarios.find((one) => one.id === target.scenario);
    const variant = scenario?.variants.find(({ title }) => title === target.variant);
    const metric = scenario?.metrics.find((one) => one.id === target.metric);
    if (strategy === undefined || variant === undefined || metric === undefined) return true;
    const isAble = metric.needs === undefined || strategy.abilities[metric.needs];
    return !isAble || scenario?.paramsFor(strategy, variant) === undefined;
  });
  expect(wrong).toEqual([]);
});

test("a gate run includes every fault scenario, and peers only in published scenarios", () => {
  const planned = gatePlanItems(scenarios, strategies);
  const faults = ["crash", "pause", "loss", "member-down", "member-hung"];
  expect(planned.map(({ scenario }) => scenario.id)).toEqual(expect.arrayContaining(faults));
  const withPeers = planned.filter((item) => item.strategies.some(({ isPeer }) => isPeer === true));
  expect(new Set(withPeers.map(({ scenario }) => scenario.id))).toEqual(
    new Set(["uncontended", "contended", "handoff", "pause"]),
  );
});

test("a run of the counts measures exactly the strategies that have such a target", () => {
  const planned = gatePlanItems(scenarios, strategies, true).flatMap((item) =>
    item.strategies.map(({ id }) => `${id} ${item.scenario.id} ${item.variant.title}`),
  );
  const targets = countGates.map((each) => `${each.strategy} ${each.scenario} ${each.variant}`);
  expect(new Set(planned)).toEqual(new Set(targets));
  expect(countGates.map(({ metric }) => metric)).toEqual(
    expect.arrayContaining(["commandsPerCycle", "codeKib", "heapKibPerLease"]),
  );
});

test("a selected count target that was not measured is missed", () => {
  const judgements = judgeCounts(nothing, { scenarios, strategies: [{ id: "memory" }] });
  expect(judgements.map(({ row: { metric }, verdict }) => [metric, verdict])).toEqual([
    ["runtimeDependencies", "misses"],
    ["codeKib", "misses"],
  ]);
});
