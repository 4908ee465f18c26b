import { expect, test } from "vitest";
import { EMPTY_VIEW } from "../rows/row-format.ts";
import type { Reading } from "../rows/views.ts";
import { EXCLUSIVE, Ledger, WAITER_LIFE_US } from "../rules.ts";
import { PollSchedule } from "./poll-schedule.ts";

const WAITER = { limit: EXCLUSIVE, units: 1 };
const STATE = {
  ...EMPTY_VIEW.state,
  waiters: ["0", "1", "2", "3"].map((id, at) => ({ ...WAITER, id, until: WAITER_LIFE_US + at })),
};
/** A row that was written just now, with the waiters `0` to `3`. */
const READING: Reading = {
  view: { ...EMPTY_VIEW, state: STATE },
  ledger: new Ledger(STATE, 0),
  nowUs: 0,
  clockLagUs: 0,
  results: undefined,
  leases: [],
};

test.each([
  { position: 0, writeMs: 30, intervalMs: 2 },
  { position: 1, writeMs: 1, intervalMs: 4 },
  { position: 1, writeMs: 10, intervalMs: 16 },
  { position: 2, writeMs: 12, intervalMs: 48 },
  { position: 2, writeMs: 5_000, intervalMs: 96 },
  { position: 3, writeMs: 5_000, intervalMs: 480 },
])(
  "behind $position waiters, with writes of $writeMs ms, a waiter polls after $intervalMs ms",
  ({ position, writeMs, intervalMs }) => {
    const waiter = {
      id: String(position),
      writeMs,
      waitedMs: 0,
      polledAtMs: 0,
      nameCount: 1,
      maxQueued: 8,
    };
    expect(new PollSchedule(0).pollAtMs(0, waiter, READING)).toBe(intervalMs);
  },
);

test.each([
  { maxQueued: 4, sinceGrantMs: 10_000, intervalMs: 480 },
  { maxQueued: 3, sinceGrantMs: 3_000, intervalMs: 480 },
  { maxQueued: 3, sinceGrantMs: 10_000, intervalMs: 1_920 },
])(
  "with maxQueued $maxQueued, the fourth waiter polls after $intervalMs ms if the last grant was $sinceGrantMs ms ago",
  ({ maxQueued, sinceGrantMs, intervalMs }) => {
    const waiter = {
      id: "3",
      writeMs: 1,
      waitedMs: sinceGrantMs,
      polledAtMs: 0,
      nameCount: 1,
      maxQueued,
    };
    const reading = { ...READING, nowUs: sinceGrantMs * 1_000 };
    expect(new PollSchedule(0).pollAtMs(0, waiter, reading)).toBe(intervalMs);
  },
);

test.each([
  { waitedMs: 0, intervalMs: 96 },
  { waitedMs: 2_000, intervalMs: 480 },
  { waitedMs: 3_600_000, intervalMs: 1_920 },
])(
  "outside the queue, a waiter that has waited for $waitedMs ms polls after $intervalMs ms",
  ({ waitedMs, intervalMs }) => {
    const waiter = {
      id: "outside",
      writeMs: 1,
      waitedMs,
      polledAtMs: 0,
      nameCount: 1,
      maxQueued: 8,
    };
    expect(new PollSchedule(0).pollAtMs(0, waiter, READING)).toBe(intervalMs);
  },
);

test.each([
  { id: "0", intervalsMs: undefined, intervalMs: 16 },
  { id: "1", intervalsMs: undefined, intervalMs: 96 },
  { id: "0", intervalsMs: [25, 75, 150], intervalMs: 75 },
])(
  "400 ms after a grant, waiter $id polls after $intervalMs ms if the store's intervals are $intervalsMs",
  ({ id, intervalsMs, intervalMs }) => {
    const waiter = { id, writeMs: 1, waitedMs: 0, polledAtMs: 0, nameCount: 1, maxQueued: 8 };
    const reading = { ...READING, nowUs: 400_000 };
    expect(new PollSchedule(0, intervalsMs).pollAtMs(0, waiter, reading)).toBe(intervalMs);
  },
);

test.each([
  { id: "0", dueMs: 2 },
  { id: "1", dueMs: 8 },
])(
  "after a poll from 0 to 5 ms, the next poll of waiter $id is due at $dueMs ms",
  ({ id, dueMs }) => {
    const waiter = { id, writeMs: 1, waitedMs: 0, polledAtMs: 0, nameCount: 1, maxQueued: 8 };
    expect(new PollSchedule(0).pollAtMs(5, waiter, READING)).toBe(dueMs);
  },
);
