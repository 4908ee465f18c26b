import { expect, test, vi } from "vitest";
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

test("a timer that is less than 5 ms late is not extended", async () => {
  for (const lateMs of [0, 4]) {
    const { clock, firedAtMs } = started();
    await late(clock, 100 + lateMs);
    await clock.advance(1_000);
    expect(firedAtMs).toEqual([100 + lateMs]);
  }
});

test("a timer that fires late is extended by the same amount, up to its original delay", async () => {
  for (const [lateMs, thenMs] of [
    [5, 110],
    [60, 220],
    [400, 600],
  ] as const) {
    const { clock, firedAtMs } = started();
    await late(clock, 100 + lateMs);
    expect(firedAtMs).toEqual([]);
    await clock.advance(1_000);
    expect(firedAtMs).toEqual([thenMs]);
  }
});

test("a timer is extended at most three times", async () => {
  const { clock, firedAtMs } = started();
  const setTimer = vi.spyOn(clock, "setTimer");
  for (let times = 1; times <= 4; times += 1) {
    expect(firedAtMs).toEqual([]);
    await late(clock, 200);
  }
  expect(firedAtMs).toEqual([800]);
  // One more turn lets the event loop poll for I/O.
  expect(setTimer.mock.calls.map(([delayMs]) => delayMs)).toEqual([100, 100, 100, 0]);
});

test("a cancelled timer never fires, even during an extension", async () => {
  for (const lateMs of [0, 160]) {
    const { clock, timer, firedAtMs } = started();
    await late(clock, lateMs);
    timer.cancel();
    await clock.advance(1_000);
    expect([firedAtMs, clock.pendingTimers]).toEqual([[], 0]);
  }
});
