import { expect, test } from "vitest";
import { mergeRerun } from "../scripts/test-runs.mjs";

const ended = (title: string) => ({ file: "a.test.ts", titles: ["suite", title] });

test("a rerun decides which tests failed, and tests that passed only then are reported as flaky", () => {
  const first = {
    passedCount: 10,
    failedCount: 2,
    skippedCount: 3,
    failed: [ended("late"), ended("wrong")],
  };
  const second = { passedCount: 3, failedCount: 1, skippedCount: 1, failed: [ended("wrong")] };
  expect(mergeRerun(first, second)).toEqual({
    summary: { passedCount: 11, failedCount: 1, skippedCount: 3, failed: [ended("wrong")] },
    flaky: ["a.test.ts > suite > late"],
  });
});

test("a test that fails only in the rerun counts as failed", () => {
  const first = { passedCount: 10, failedCount: 1, skippedCount: 0, failed: [ended("late")] };
  const second = { passedCount: 1, failedCount: 1, skippedCount: 0, failed: [ended("other")] };
  expect(mergeRerun(first, second).summary).toMatchObject({ passedCount: 10, failedCount: 1 });
});
