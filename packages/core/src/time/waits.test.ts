import { getEventListeners } from "node:events";
import { expect, test } from "vitest";
import { type Clock, systemClock } from "./clock.ts";
import { sleep, untilAborted } from "./waits.ts";

const createError = (): Error => new Error("aborted");
const never = new Promise<never>(() => undefined);

test("sleep passes ref to its timer, and an abort cancels the timer and resolves", async () => {
  const calls: unknown[] = [];
  const clock: Clock = {
    ...systemClock,
    setTimer(delayMs, _callback, options) {
      calls.push([delayMs, options?.ref]);
      return { cancel: () => void calls.push("cancel") };
    },
  };
  const controller = new AbortController();
  const sleeping = sleep(clock, 500, { signal: controller.signal, ref: false });
  controller.abort();
  await sleeping;
  await sleep(clock, 600, { signal: controller.signal });
  expect(calls).toEqual([[500, false], "cancel"]);
});

test("untilAborted rejects if the signal aborts before or during the work", async () => {
  const controller = new AbortController();
  const during = untilAborted(never, controller.signal, createError);
  controller.abort();
  await expect(during).rejects.toThrow("aborted");
  await expect(untilAborted(never, controller.signal, createError)).rejects.toThrow("aborted");
});

test("finished waits leave no listener on the signal", async () => {
  const { signal } = new AbortController();
  expect(await untilAborted(Promise.resolve(7), signal, createError)).toBe(7);
  const failing = untilAborted(Promise.reject(new Error("failed")), signal, createError);
  await expect(failing).rejects.toThrow("failed");
  await sleep(systemClock, 1, { signal });
  expect(getEventListeners(signal, "abort")).toEqual([]);
});
