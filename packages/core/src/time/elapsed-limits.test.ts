import { expect, test } from "vitest";
import type { Clock } from "./clock.ts";
import { Elapsed } from "./elapsed.ts";
import { manualClock } from "./manual-clock.ts";

/** A clock that has run for a second and counts reads of the boot time. */
async function setUp() {
  const clock = manualClock();
  await clock.advance(1_000);
  const reads = { boot: 0 };
  const counting: Clock = {
    monotonicMs: () => clock.monotonicMs(),
    wallMs: () => clock.wallMs(),
    bootMs: () => {
      reads.boot += 1;
      return clock.bootMs();
    },
    setTimer: (...call) => clock.setTimer(...call),
  };
  const elapsed = new Elapsed(counting);
  reads.boot = 0;
  return { clock, reads, elapsed };
}

test("elapsed time starts at the monotonic time", async () => {
  const { elapsed } = await setUp();
  const readings = [elapsed.nowMs(), elapsed.nowWatchfulMs(), elapsed.nowSampledMs()];
  expect([...readings, elapsed.at(400)]).toEqual([1_000, 1_000, 1_000, 400]);
});

test("the boot clock is read once per wall clock jump of 50 ms or more", async () => {
  const { clock, reads, elapsed } = await setUp();
  await clock.advance(500);
  clock.setWall(clock.wallMs() + 49);
  elapsed.nowWatchfulMs();
  expect(reads.boot).toBe(0);
  clock.setWall(clock.wallMs() + 1);
  elapsed.nowWatchfulMs();
  elapsed.nowWatchfulMs();
  expect(reads.boot).toBe(1);
  clock.setWall(clock.wallMs() - 50);
  elapsed.nowWatchfulMs();
  expect(reads.boot).toBe(2);
});

test("a suspend of 50 ms counts in every later reading", async () => {
  const { clock, reads, elapsed } = await setUp();
  clock.suspend(50);
  expect(elapsed.nowWatchfulMs()).toBe(1_050);
  await clock.advance(10);
  expect([elapsed.nowWatchfulMs(), elapsed.nowMs(), reads.boot]).toEqual([1_060, 1_060, 1]);
});

test("repeated sampling records a suspend once", async () => {
  const { clock, elapsed } = await setUp();
  clock.suspend(100);
  for (let count = 0; count < 100; count += 1) {
    await clock.advance(1);
    elapsed.nowSampledMs();
  }
  // A hundred entries would have evicted the first suspend, which this reading precedes.
  expect(elapsed.at(999)).toBe(999);
});

test("at most 64 suspends are recorded, and the oldest is evicted", async () => {
  const { clock, elapsed } = await setUp();
  for (let count = 0; count < 64; count += 1) {
    clock.suspend(100);
    await clock.advance(1);
    elapsed.nowSampledMs();
  }
  expect(elapsed.at(1_000)).toBe(1_000);
  clock.suspend(100);
  elapsed.nowSampledMs();
  // A reading older than all recorded suspends includes only the evicted suspend.
  expect([elapsed.at(1_000), elapsed.at(1_002)]).toEqual([1_100, 1_202]);
});
