import { assert, double, property } from "fast-check";
import { expect, test } from "vitest";
import { Backoff } from "./backoff.ts";

test("delays grow and stay between the minimum and the maximum", async () => {
  await assert(
    property(double({ min: 0, max: 0.999, noNaN: true }), (fraction) => {
      const backoff = new Backoff(10, 250, { holderId: () => "", fraction: () => fraction });
      let previousMs = 0;
      for (let round = 0; round < 20; round += 1) {
        const delayMs = backoff.nextMs();
        expect(delayMs).toBeGreaterThanOrEqual(10);
        expect(delayMs).toBeLessThanOrEqual(250);
        if (fraction > 0.5) expect(delayMs).toBeGreaterThanOrEqual(previousMs);
        previousMs = delayMs;
      }
    }),
  );
});

test("no delay extends past the lock's expiry", () => {
  const backoff = new Backoff(10, 250, { holderId: () => "", fraction: () => 0.9 });
  expect(backoff.nextMs(3)).toBe(3);
});
