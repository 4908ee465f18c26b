import { beforeEach } from "vitest";
import { fractions } from "../../packages/core/test/support/fractions.ts";

const { random } = Math;

/** Counts and durations in virtual time depend on the jitter, so every test of core gets the same sequence. */
beforeEach(({ task, onTestFinished }) => {
  if (!task.file.filepath.includes("/packages/core/")) return;
  Math.random = fractions(1);
  onTestFinished(() => {
    Math.random = random;
  });
});
