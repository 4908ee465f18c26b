import { expect, test } from "vitest";
import { SessionValidity } from "./session-validity.ts";

const TIMEOUT_MS = 6_000;

/** The proven end of a session whose handshake was sent at 0, after writes given as [sent, answered]. */
function untilMsAfter(...writes: (readonly [number, number])[]): number {
  const validity = new SessionValidity(TIMEOUT_MS, { sentAtMs: 0, answeredAtMs: 10 });
  for (const [sentAtMs, answeredAtMs] of writes) validity.record({ sentAtMs, answeredAtMs });
  return validity.untilMs;
}

test("G-01 a new session has no validity until a write is committed", () => {
  expect(untilMsAfter()).toBeLessThan(0);
  expect(untilMsAfter([500, 510])).toBe(TIMEOUT_MS);
});

test("G-01 a write extends the validity only after a ping interval and two further consecutive writes", () => {
  expect(untilMsAfter([500, 600], [2_600, 2_610])).toBe(TIMEOUT_MS);
  expect(untilMsAfter([500, 600], [2_600, 2_610], [2_610, 2_620])).toBe(500 + TIMEOUT_MS);
});

test("G-01 the ping interval is measured from a response to the next request", () => {
  expect(untilMsAfter([500, 600], [2_599, 3_000], [3_000, 3_010])).toBe(TIMEOUT_MS);
});

test("G-01 two pipelined writes do not extend the validity as consecutive writes do", () => {
  expect(untilMsAfter([500, 600], [2_600, 2_610], [2_605, 2_620])).toBe(TIMEOUT_MS);
});

test("continuously overlapping writes keep extending the validity", () => {
  const writes = Array.from({ length: 2_000 }, (_, at) => [10 + at * 10, 45 + at * 10] as const);
  const remainingMs = untilMsAfter(...writes) - 20_000;
  expect(remainingMs).toBeGreaterThan(TIMEOUT_MS * 0.6);
  expect(remainingMs).toBeLessThan((TIMEOUT_MS * 2) / 3);
});
