import { expect, test, vi } from "vitest";
import { systemClock } from "./clock.ts";

test("a delay beyond the platform's limit fires on time and can be cancelled", () => {
  vi.useFakeTimers();
  try {
    const longMs = 2 ** 31 + 5_000;
    const fired: string[] = [];
    systemClock.setTimer(longMs, () => fired.push("kept"));
    const cancelled = systemClock.setTimer(longMs, () => fired.push("cancelled"), { ref: false });
    vi.advanceTimersByTime(2 ** 31);
    expect(fired).toEqual([]);
    cancelled.cancel();
    vi.advanceTimersByTime(5_000);
    expect(fired).toEqual(["kept"]);
  } finally {
    vi.useRealTimers();
  }
});

test("the system clock reports milliseconds", () => {
  expect(Math.abs(systemClock.wallMs() - Date.now())).toBeLessThan(1_000);
  expect(systemClock.bootMs()).toBeGreaterThanOrEqual(systemClock.monotonicMs() - 1_000);
});

// Node.js warns only once in each process, so the test checks the cause of the warning.
test("a timer whose deadline has passed fires without passing a negative delay to Node.js", async () => {
  using setTimeoutSpy = vi.spyOn(globalThis, "setTimeout");
  await new Promise<void>((resolve) => systemClock.setTimer(-0.5, resolve));
  expect(setTimeoutSpy).toHaveBeenNthCalledWith(1, expect.any(Function), 0);
});
