import { expect, test, vi } from "vitest";
import { systemClock } from "./clock.ts";
import { type ManualClock, manualClock } from "./manual-clock.ts";
import { startPatientTimer } from "./patient-timer.ts";

/** Starts a timer (default: 100 ms) and records when it fires. */
function started(delayMs = 100) {
  const clock = manualClock();
  const firedAtMs: number[] = [];
  const timer = startPatientTimer(clock, delayMs, () => firedAtMs.push(clock.monotonicMs()));
  return { clock, timer, firedAtMs };
}

/** Lets the timer fire `lateMs` late. */
async function late(clock: ManualClock, ms: number): Promise<void> {
  clock.stall(ms);
  await clock.advance(0);
}

test("a timer fires on time if the event loop is less than 5 ms late", async () => {
  const { clock, firedAtMs } = started();
  await late(clock, 9);
  await clock.advance(1_000);
  expect(firedAtMs).toEqual([100]);
});

test("a block counts for one slice, whether it ends before or after the timeout", async () => {
  for (const blockMs of [1_200, 60_000]) {
    const { clock, firedAtMs } = started(3_200);
    await late(clock, blockMs);
    await clock.advance(10_000);
    expect(firedAtMs).toEqual([blockMs + 3_200 - 105]);
  }
});

test("a timer fires on an event loop that is always late", async () => {
  for (const [blockMs, expectedMs] of [
    [10, 2_060],
    [50, 2_950],
    [1_200, 36_000],
  ] as const) {
    const { clock, firedAtMs } = started(2_000);
    for (let turn = 0; turn < 300; turn += 1) await late(clock, blockMs);
    expect(firedAtMs).toEqual([expectedMs]);
  }
});

test("a response that arrives during a block in the last slice is read first", async () => {
  const { clock, timer, firedAtMs } = started();
  await clock.advance(99);
  clock.setTimer(2, () => timer.cancel());
  await late(clock, 200);
  await clock.advance(1_000);
  expect(firedAtMs).toEqual([]);
});

test("a timer fires under fake timers that leave the clock alone", async () => {
  const timers = manualClock();
  const clock = { ...systemClock, monotonicMs: () => 0, setTimer: timers.setTimer.bind(timers) };
  const callback = vi.fn();
  startPatientTimer(clock, 2_000, callback);
  await timers.advance(2_000);
  expect(callback).toHaveBeenCalledOnce();
});

test("a cancelled timer never fires, even after a block", async () => {
  for (const lateMs of [0, 160]) {
    const { clock, timer, firedAtMs } = started();
    await late(clock, lateMs);
    timer.cancel();
    await clock.advance(1_000);
    expect([firedAtMs, clock.pendingTimers]).toEqual([[], 0]);
  }
});
