import { expect, test } from "vitest";
import { setCommitMs } from "./commit-time.ts";

test.each([
  ["a fast disk gets the rest as a delay", [0.5], { delayMs: 1.5, measuredMs: 2 }],
  ["a stall during the first measurement is corrected", [9, 0.5], { delayMs: 1.5, measuredMs: 2 }],
  ["a slow disk gets no delay, and its own time is reported", [5], { delayMs: 0, measuredMs: 5 }],
])("with --commit 2ms, %s", async (_, diskTimesMs, expected) => {
  let [count, delayMs] = [0, 0];
  const measureMs = async () => delayMs + Number(diskTimesMs[count++] ?? diskTimesMs.at(-1));
  const measuredMs = await setCommitMs(2, measureMs, async (ms) => {
    delayMs = ms;
  });
  expect({ delayMs, measuredMs }).toEqual(expected);
});

test("a failed measurement removes the delay, because the rows then state that it is not set", async () => {
  let delayMs = 0;
  const measureMs = async () => (delayMs === 0 ? 0.5 : Promise.reject(new Error("no response")));
  const setting = setCommitMs(2, measureMs, async (ms) => {
    delayMs = ms;
  });
  await expect(setting).rejects.toThrow("no response");
  expect(delayMs).toBe(0);
});
