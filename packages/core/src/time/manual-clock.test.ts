import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { manualClock } from "./manual-clock.ts";

test("timers fire in time order, and their continuations run before the next timer", async () => {
  const clock = manualClock();
  const order: string[] = [];
  clock.setTimer(20, () => order.push(`late at ${clock.monotonicMs()}`));
  clock.setTimer(10, () => {
    void Promise.resolve().then(() => clock.setTimer(5, () => order.push("nested")));
    order.push("early");
  });
  await clock.advance(30);
  expect(order).toEqual(["early", "nested", "late at 20"]);
  expect(clock.monotonicMs()).toBe(30);
});

test("a cancelled timer never fires, and time does not run backwards", async () => {
  const clock = manualClock();
  clock.setTimer(1, () => expect.unreachable()).cancel();
  await clock.advance(5);
  await expect(clock.advance(-1)).rejects.toThrow(RangeError);
});

test("suspend advances only the boot and wall clocks", () => {
  const clock = manualClock({ wallMs: 0 });
  clock.suspend(100);
  expect([clock.monotonicMs(), clock.bootMs(), clock.wallMs()]).toEqual([0, 100, 100]);
});

// A new process, because the async hooks that other files have enabled slow these five million promises down.
test("advance rejects if a timer keeps rescheduling itself without delay", async () => {
  const built = new URL("../../dist/time/manual-clock.js", import.meta.url).href;
  const program = `const clock = (await import(${JSON.stringify(built)})).manualClock();
    const again = () => clock.setTimer(0, again);
    again();
    await clock.advance(1);`;
  const run = promisify(execFile)(process.execPath, ["--input-type=module", "--eval", program]);
  await expect(run).rejects.toThrow(/after 100000 timers at 0 ms/);
});
