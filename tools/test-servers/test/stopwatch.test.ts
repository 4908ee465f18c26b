import { expect, test } from "vitest";
import { Stopwatch } from "../src/index.ts";

test("a stopwatch counts the time in which the event loop runs, and omits a block", async () => {
  using watch = new Stopwatch();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
  expect(watch.runningMs).toBeLessThan(20);
  const startMs = performance.now();
  await expect.poll(() => watch.runningMs).toBeGreaterThan(200);
  expect(performance.now() - startMs).toBeGreaterThan(180);
});
