import { strategies } from "@holdfast/backends/bench/strategies";
import { expect, test } from "vitest";
import { scenarios } from "../../scenarios/all.ts";
import type { Scenario } from "../scenario.ts";
import { planItems, sliceSeconds } from "./plan.ts";

function scenarioOf(id: string): Scenario {
  const found = scenarios.find((scenario) => scenario.id === id);
  if (found === undefined) throw new Error(`no scenario ${id}`);
  return found;
}

function secondsOf(scenario: string, ids: readonly string[], rounds?: number): number {
  const selected = strategies.filter(({ id }) => ids.includes(id));
  const items = planItems([scenarioOf(scenario)], selected);
  return sliceSeconds({ items, seconds: 2, rounds });
}

test("the estimated duration includes every applicable strategy, the warm-up and the control measurement", () => {
  // Two variants, (2 + control) × (3 + warm-up) × 2 s.
  expect(secondsOf("uncontended", ["redis-ioredis", "raw-ioredis"], 3)).toBe(48);
  // A single strategy has no control, and the scenario defaults to 8 rounds.
  expect(secondsOf("uncontended", ["redis-ioredis"])).toBe(36);
  // A raw driver cannot wait, so the hand-off scenario does not apply.
  expect(secondsOf("handoff", ["raw-ioredis"])).toBe(0);
});
