import { expect, test } from "vitest";
import type { Metric } from "../scenario.ts";
import { noisyMetrics } from "./noise.ts";

const metrics: readonly Metric[] = [
  { id: "p50Us", title: "p50", kind: "us", compared: true },
  { id: "cycleUs", title: "mean", kind: "us", compared: true },
  { id: "p99Us", title: "p99", kind: "us", compared: false },
];

const rounds = (values: readonly number[]): readonly { readonly p50Us: number }[] =>
  values.map((p50Us) => ({ p50Us }));

test.each([
  ["is not noisy if both measurements agree", [1, 1.05, 0.95, 1, 1.02, 0.98, 1, 1.1], []],
  ["is not noisy with one outlier in eight rounds", [1, 1, 1, 1, 1, 1, 1, 9], []],
  ["is noisy if all rounds have the same bias", [0, 0, 0, 0, 0, 0, 0, 0], ["p50Us"]],
  ["is noisy if the rounds vary widely", [0.5, 0.7, 1, 1.4, 2, 0.6, 1.5, 1.1], ["p50Us"]],
])("a control %s", (_title, ratios, noisy) => {
  const again = rounds(ratios.map(() => 10));
  expect(noisyMetrics(metrics, rounds(ratios.map((ratio) => ratio * 10)), again)).toEqual(noisy);
});

test("uncompared and unmeasured metrics are never noisy", () => {
  expect(noisyMetrics(metrics, [{ p99Us: 1 }, { p99Us: 9 }], [{ p99Us: 9 }, { p99Us: 1 }])).toEqual(
    [],
  );
});
