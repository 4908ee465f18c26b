import { expect, test } from "vitest";
import { spreadOf } from "../../harness/figures/spread.ts";
import { figureText, ratioFigureText } from "./figure-text.ts";

test.each([
  ["p50Us", [340, 344, 350], "340 µs"],
  ["p50Us", [250, 344, 500], "300 µs"],
  ["p50Us", [5_400, 5_490, 5_600], "5.5 ms"],
  ["p50Us", [997, 998, 999], "1.0 ms"],
  ["cyclesPerSecond", [4_000, 6_740, 8_000], "7,000/s"],
  ["cyclesPerSecond", [11_000, 12_290, 14_000], "12,000/s"],
  ["commandsPerCycle", [2, 2, 2], "2"],
  ["commandsPerCycle", [0.0312, 0.0313, 0.0314], "0.031"],
  ["commandsPerCycle", [0, 0, 1], "0"],
])("%s with the rounds %j is printed as %s", (metric, rounds, text) => {
  const key = { strategy: "memory", scenario: "uncontended", variant: "1 caller" };
  const metrics = { [metric]: spreadOf(rounds) };
  expect(figureText({ ...key, params: {}, ratios: {}, values: {}, metrics }, metric)).toBe(text);
});

test.each([
  [[1.12, 1.47, 2.46], "1.5 (1.1–2.5)"],
  [[1.01, 1.08, 1.09], "1.1 (1.01–1.1)"],
  [[0.5], "0.50"],
])("the ratios %j are printed as %s", (rounds, text) => {
  expect(ratioFigureText(spreadOf(rounds))).toBe(text);
});
