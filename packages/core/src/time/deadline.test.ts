import { expect, test } from "vitest";
import { deadlineMs } from "./deadline.ts";
import { renewalMs } from "./timeouts.ts";

const byDefault = { driftMs: undefined, marginMs: undefined };

test("G-01 the deadline precedes the backend's expiry by the drift and the margin", () => {
  // 10 s from 500, less 1% + 2 ms for drift and 1% for late timers.
  expect(deadlineMs(500, { validMs: 10_000, ttlMs: 10_000 }, byDefault)).toBe(10_298);
});

test("G-01 the margin of a short TTL is at least 5 ms", () => {
  expect(deadlineMs(0, { validMs: 100, ttlMs: 100 }, byDefault)).toBe(92);
});

test("G-01 the caller's drift and margin override the defaults", () => {
  const allowance = { driftMs: 7, marginMs: 30 };
  expect(deadlineMs(0, { validMs: 1_000, ttlMs: 1_000 }, allowance)).toBe(963);
});

test("G-01 a grant that is valid for less than its TTL has an earlier deadline", () => {
  expect(deadlineMs(0, { validMs: 4_000, ttlMs: 10_000 }, byDefault)).toBe(3_918);
});

test("G-07 a grant that is valid for 3 s is usable even if the TTL is a day", () => {
  expect(deadlineMs(0, { validMs: 3_000, ttlMs: 86_400_000 }, byDefault)).toBe(2_938);
});

test("G-03 a renewal is due after a third of the granted validity", () => {
  expect(renewalMs(500, 9_000, 9_400)).toBe(3_500);
  expect(renewalMs(500, 3_000, 3_438)).toBe(1_500);
});

test("G-03 if the deadline is early, the renewal is due halfway to it", () => {
  expect(renewalMs(500, 3_000, 1_500)).toBe(1_000);
});
