import { expect, test } from "vitest";
import { correctedDelayMs } from "./relay.ts";

test.each([
  ["the overhead is subtracted from the delay", { requestedMs: 1, measuredMs: 1.25 }, 0.75],
  ["a stall removes at most 0.5 ms", { requestedMs: 20, measuredMs: 32 }, 19.5],
  ["a trial below the setting changes nothing", { requestedMs: 1, measuredMs: 0.75 }, 1],
  ["an overhead above the setting leaves no delay", { requestedMs: 0.1, measuredMs: 0.4 }, 0],
])("%s", (_, trial, delayMs) => {
  expect(correctedDelayMs(trial)).toBe(delayMs);
});
