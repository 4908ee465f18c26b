import { expect, test, vi } from "vitest";
import { manualClock } from "./manual-clock.ts";
import { WakeTimer } from "./wake-timer.ts";

test("fires once at the earliest deadline, and can be set again from its callback", async () => {
  const clock = manualClock();
  const wokenAtMs: number[] = [];
  const timer = new WakeTimer(clock, () => {
    if (wokenAtMs.push(clock.monotonicMs()) === 1) timer.wakeBy(500);
  });
  for (const atMs of [300, 100, 200, Number.POSITIVE_INFINITY]) timer.wakeBy(atMs);
  expect(clock.pendingTimers).toBe(1);
  await clock.advance(1_000);
  expect(wokenAtMs).toEqual([100, 500]);
});

test("reads deadlines in the owner's time, and forgets a cancelled deadline", async () => {
  const clock = manualClock();
  const onWake = vi.fn(() => clock.monotonicMs());
  const timer = new WakeTimer(clock, onWake, { nowMs: () => clock.monotonicMs() + 5_000 });
  timer.wakeBy(5_100);
  timer.cancel();
  timer.wakeBy(5_200);
  await clock.advance(1_000);
  expect(onWake.mock.results.map(({ value }) => value)).toEqual([200]);
});
