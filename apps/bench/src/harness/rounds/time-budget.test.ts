import { expect, test } from "vitest";
import { withinBudget } from "./time-budget.ts";

const effort = { seconds: 1, rounds: 3, warmUpSeconds: 4 };
const remaining = [{ expectedSeconds: 10 }, { expectedSeconds: 30 }];

test.each([
  {
    state: "on schedule may borrow a fifth of the later tables' time",
    nowMs: 60_000,
    untilMs: 76_000,
    warmUpSeconds: 4,
  },
  {
    state: "behind schedule shortens the table and its warm-up",
    nowMs: 80_000,
    untilMs: 85_000,
    warmUpSeconds: 2,
  },
  {
    state: "past its end has no warm-up and no further rounds",
    nowMs: 101_000,
    untilMs: 100_000,
    warmUpSeconds: 0,
  },
])("a run that is $state", ({ nowMs, untilMs, warmUpSeconds }) => {
  expect(withinBudget(effort, remaining, { nowMs, endMs: 100_000 })).toEqual({
    ...effort,
    untilMs,
    warmUpSeconds,
  });
});
