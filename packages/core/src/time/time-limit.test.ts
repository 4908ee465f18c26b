import { expect, test, vi } from "vitest";
import { type Clock, systemClock, type Timer } from "./clock.ts";
import { manualClock } from "./manual-clock.ts";
import { TimeLimit } from "./time-limit.ts";

/** A limit of 100 ms and a log of the calls that timed out. */
function scene(options?: { readonly ref?: boolean }) {
  const clock = manualClock();
  const limit = new TimeLimit(clock, 100, options);
  const ended: [string, number][] = [];
  const start = (name: string) => limit.start(() => ended.push([name, clock.monotonicMs()]));
  return { clock, limit, ended, start };
}

test("each call times out at its own deadline, and the timer ends with the last call", async () => {
  const { clock, ended, start } = scene();
  for (const name of ["a", "b", "c"]) {
    start(name);
    await clock.advance(7);
  }
  expect(clock.pendingTimers).toBe(1);
  await clock.advance(300);
  expect(ended).toEqual([
    ["a", 100],
    ["b", 107],
    ["c", 114],
  ]);
  expect(clock.pendingTimers).toBe(0);
});

test("answered calls never time out, whatever the order of responses", async () => {
  const { clock, ended, start } = scene();
  const calls = Array.from({ length: 5_000 }, (_, index) => start(String(index)));
  for (const [index, call] of calls.entries()) if (index % 2 === 1) call.cancel();
  for (const [index, call] of calls.entries()) if (index % 4 === 0) call.cancel();
  await clock.advance(100);
  expect(ended).toEqual(Array.from({ length: 1_250 }, (_, index) => [`${index * 4 + 2}`, 100]));
});

test("the timer is cancelled after the last call, or reused with ref: false", async () => {
  const { clock, start } = scene();
  start("a").cancel();
  expect(clock.pendingTimers).toBe(0);
  const kept = scene({ ref: false });
  kept.start("a").cancel();
  expect(kept.clock.pendingTimers).toBe(1);
  await kept.clock.advance(3);
  kept.start("b");
  expect(kept.clock.pendingTimers).toBe(1);
  await kept.clock.advance(200);
  expect([kept.ended, kept.clock.pendingTimers]).toEqual([[["b", 103]], 0]);
});

test("a call started by a timeout callback does not delay earlier calls", async () => {
  for (const ref of [true, false]) {
    const { clock, limit, ended, start } = scene({ ref });
    limit.start(() => start("next"));
    await clock.advance(10);
    start("second");
    await clock.advance(300);
    expect(ended).toEqual([
      ["second", 110],
      ["next", 200],
    ]);
    expect(clock.pendingTimers).toBe(0);
  }
});

test("a call cancelled by a timeout callback does not time out", async () => {
  const { clock, limit, ended, start } = scene();
  limit.start(() => second.cancel());
  const second = start("second");
  await clock.advance(300);
  expect(ended).toEqual([]);
});

test("G-06 responses that arrived during a pause are read before a call times out", async () => {
  const { clock, ended, start } = scene();
  const answered = start("answered");
  start("lost");
  clock.stall(300);
  await clock.advance(0);
  expect(ended).toEqual([]);
  answered.cancel();
  await clock.advance(100);
  expect(ended).toEqual([["lost", 390]]);
});

test("G-06 every call outlasts twenty blocks, however many blocks preceded it", async () => {
  const clock = manualClock();
  const limit = new TimeLimit(clock, 2_000);
  const onEnd = vi.fn();
  const calls: Timer[] = [];
  for (let round = 0; round < 100; round += 1) {
    calls.push(limit.start(onEnd));
    clock.stall(1_200);
    await clock.advance(0);
    calls[round - 20]?.cancel();
  }
  expect(onEnd).not.toHaveBeenCalled();
  await clock.advance(2_000);
  expect(onEnd).toHaveBeenCalledTimes(20);
});

test("a block that precedes a call does not extend its timeout", async () => {
  const { clock, ended, start } = scene({ ref: false });
  start("answered").cancel();
  clock.stall(60_000);
  start("lost");
  await clock.advance(1_000);
  expect(ended).toEqual([["lost", 60_100]]);
});

test("stop drops pending calls, and later calls time out again", async () => {
  const { clock, limit, ended, start } = scene();
  start("a");
  limit.stop();
  expect(clock.pendingTimers).toBe(0);
  await clock.advance(10);
  start("b");
  await clock.advance(200);
  expect(ended).toEqual([["b", 110]]);
});

test("within settles with the response, or with the fallback on timeout", async () => {
  const { clock, limit } = scene();
  const late = (): string => "late";
  await expect(limit.within(Promise.resolve("answer"), late)).resolves.toBe("answer");
  await expect(limit.within(Promise.reject(new Error("no")), late)).rejects.toThrow("no");
  expect(clock.pendingTimers).toBe(0);
  const never = new Promise<string>(() => undefined);
  const given = limit.within(never, late);
  const thrown = limit.within(never, () => {
    throw new Error("late");
  });
  const settled = Promise.allSettled([given, thrown]);
  await clock.advance(100);
  expect(await settled).toMatchObject([{ value: "late" }, { reason: new Error("late") }]);
});

test("pending calls time out on time after thousands of answered calls", async () => {
  const { clock, ended, start } = scene();
  const calls = Array.from({ length: 5_000 }, (_, index) => start(String(index)));
  for (const call of calls.slice(0, 4_000)) call.cancel();
  for (const call of calls.slice(4_500)) call.cancel();
  await clock.advance(100);
  expect(ended).toEqual(Array.from({ length: 500 }, (_, index) => [String(4_000 + index), 100]));
});

test("the timer keeps the process alive by default", () => {
  for (const ref of [true, false]) {
    const clock = manualClock();
    const setTimer = vi.spyOn(clock, "setTimer");
    const limit = new TimeLimit(clock, 100, ref ? {} : { ref });
    limit.start(() => undefined);
    limit.stop();
    expect(setTimer.mock.calls.map(([, , options]) => options?.ref ?? true)).toEqual([ref]);
  }
});

test("an idle timer is reused and does not keep the process alive", () => {
  const kept: boolean[] = [];
  const setTimer = vi.fn((...[delayMs, callback, options]: Parameters<Clock["setTimer"]>) => ({
    ...systemClock.setTimer(delayMs, callback, options),
    cancel: () => undefined,
    keepAlive: (isKept: boolean) => kept.push(isKept) > 0,
  }));
  const limit = new TimeLimit({ ...systemClock, setTimer }, 1);
  limit.start(() => undefined).cancel();
  const calls = [limit.start(() => undefined), limit.start(() => undefined)];
  for (const call of calls) call.cancel();
  expect(setTimer).toHaveBeenCalledTimes(1);
  expect(kept).toEqual([false, true, false]);
});

test("on an open connection, a call outlasts seven blocks and times out by the ninth", async () => {
  const clock = manualClock();
  const onEnd = vi.fn();
  new TimeLimit(clock, 1_000, { isConnected: true }).start(onEnd);
  const counts: number[] = [];
  for (let round = 0; round < 9; round += 1) {
    clock.stall(250);
    await clock.advance(0);
    counts.push(onEnd.mock.calls.length);
  }
  expect([counts[6], counts[8]]).toEqual([0, 1]);
});
