import { setImmediate as nextTurn } from "node:timers/promises";
import { strategies as realStrategies } from "@holdfast/backends/bench/strategies";
import { NO_ABILITIES, type Strategy } from "@holdfast/backends/bench/strategy";
import { expect, test } from "vitest";
import { planItems } from "../../harness/rounds/plan.ts";
import type { Probe, Scenario } from "../../harness/scenario.ts";
import { uncontended } from "../uncontended.ts";
import { type Measured, measure } from "./measure.ts";

function strategy(id: string): Strategy {
  return {
    id,
    about: id,
    backend: "process",
    abilities: NO_ABILITIES,
    comparedWith: [],
    waits: true,
    open: () => Promise.reject(new Error("this test opens no client")),
  };
}

/** A scenario in which each strategy fails in the step that it is named after. */
const failing: Scenario = {
  id: "failing",
  about: "",
  usesServer: false,
  secondsDefault: 0.01,
  roundsDefault: 2,
  metrics: [{ id: "m", title: "m", kind: "us" }],
  variants: [
    { title: "first", params: {} },
    { title: "second", params: {} },
  ],
  paramsFor: () => ({}),
  open: async ({ strategy: { id } }): Promise<Probe> => {
    const step = (name: string): void => {
      if (id === name) throw new Error(`failed in ${name}`);
    };
    step("open");
    return {
      warmUp: async () => step("warm-up"),
      measure: async () => {
        step("measure");
        return { m: 1 };
      },
    };
  },
};

const silentProgress = { log() {}, onVariant() {}, onSlice() {}, onSample() {}, stop() {} };

test.each([
  ["Holdfast", ["library", "holdfast"], "holdfast"],
  ["a raw driver", ["library", "holdfast", "raw"], "raw"],
])("the noise control is %s rather than another library", async (_, ids, control) => {
  const strategies = [
    { ...strategy("library"), isPeer: true },
    { ...strategy("holdfast"), comparedWith: ["library", "raw"] },
    { ...strategy("raw"), waits: false },
  ].filter(({ id }) => ids.includes(id));
  const metrics = failing.metrics.map((metric) => ({ ...metric, compared: true }));
  const items = planItems([{ ...failing, metrics }], strategies);
  const { noise } = await measure({ items, seconds: undefined, rounds: undefined }, [], {
    signal: new AbortController().signal,
    progress: silentProgress,
    onPartialResult() {},
  });
  expect(noise.map(({ strategy }) => strategy)).toEqual([control, control]);
});

const compared = {
  ...failing,
  metrics: [{ id: "m", title: "m", kind: "us", compared: true }],
} as const;

function measured(
  scenario: Scenario,
  strategies: readonly Strategy[],
  budgetSeconds?: number,
): Promise<Measured> {
  const plan = {
    items: planItems([scenario], strategies),
    seconds: undefined,
    rounds: undefined,
    budgetSeconds,
  };
  const signal = new AbortController().signal;
  return measure(plan, [], { signal, progress: silentProgress, onPartialResult() {} });
}

test("the control warms up at the same time as its twin", async () => {
  const steps: string[] = [];
  const open: Scenario["open"] = async (stage) => {
    steps.push(`begin ${stage.strategy.id}`);
    await nextTurn();
    steps.push("end");
    return failing.open(stage);
  };
  await measured({ ...compared, usesServer: true, open }, ["a", "b", "c", "d"].map(strategy));
  expect(steps.slice(0, 4)).toEqual(["begin a", "begin a", "begin b", "end"]);
});

test("a strategy that fails with its control is reported once, and has no noise figure", async () => {
  const { notMeasured, noise } = await measured(compared, ["open", "none"].map(strategy));
  expect(notMeasured.map(({ why }) => why)).toEqual(["failed in open", "failed in open"]);
  expect(noise).toEqual([]);
});

test("a later table reuses processes only if they make up a whole fleet", async () => {
  const fleets: (number | undefined)[][] = [];
  const scenario: Scenario = {
    ...failing,
    // The processes load the scenario with this id.
    id: uncontended.id,
    variants: [1, 2, 2].map((processes, index) => ({ title: `${index}`, params: { processes } })),
    paramsFor: (_, { params }) => params,
    async open(stage) {
      const { running } = await stage.start(stage.params["processes"] ?? 0);
      fleets.push(running.map(({ pid }) => pid));
      return failing.open(stage);
    },
  };
  await measured(
    scenario,
    realStrategies.filter(({ id }) => id === "memory"),
    600,
  );
  const [single = [], pair = [], reused] = fleets;
  expect(new Set([...single, ...pair]).size).toBe(3);
  expect(reused).toEqual(pair);
});

test("a failure in any step does not affect the results of other strategies", async () => {
  const strategies = ["open", "warm-up", "measure", "none"].map(strategy);
  const partialResults: Measured[] = [];
  const plan = { items: planItems([failing], strategies), seconds: undefined, rounds: undefined };
  const outcome = await measure(plan, [], {
    signal: new AbortController().signal,
    progress: silentProgress,
    onPartialResult: (soFar) => partialResults.push(soFar),
  });
  const whole = { strategy: "none", scenario: "failing", values: { m: [1, 1] } };
  expect(outcome.results).toMatchObject([
    { ...whole, variant: "first" },
    { ...whole, variant: "second" },
  ]);
  const failed = outcome.notMeasured.filter(({ variant }) => variant === "second");
  expect(failed.map(({ strategy, kind, why }) => `${strategy} ${kind}: ${why}`)).toEqual([
    "open failed: failed in open",
    "warm-up failed: failed in warm-up",
    "measure failed: failed in measure",
  ]);
  expect(partialResults.map(({ results }) => results.length)).toEqual([1, 2]);
});
