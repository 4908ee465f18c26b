import { expect, test } from "vitest";
import { manualClock } from "../../time/manual-clock.ts";
import { PollTimer } from "./poll-timer.ts";
import { EMPTY_VIEW } from "./row-format.ts";
import { EXCLUSIVE, Ledger, WAITER_LIFE_US } from "./rules.ts";
import type { Reading } from "./views.ts";

const WAITER = { limit: EXCLUSIVE, units: 1, until: WAITER_LIFE_US };
const STATE = { ...EMPTY_VIEW.state, waiters: ["0", "1", "2"].map((id) => ({ ...WAITER, id })) };
/** A row that was written just now, with the waiters `0`, `1` and `2`. */
const READING: Reading = {
  view: { ...EMPTY_VIEW, state: STATE },
  ledger: new Ledger(STATE, 0),
  nowUs: 0,
  clockLagUs: 0,
  results: undefined,
};

test.each([
  { position: 0, writeMs: 30, intervalMs: 2 },
  { position: 1, writeMs: 1, intervalMs: 4 },
  { position: 1, writeMs: 10, intervalMs: 16 },
  { position: 2, writeMs: 12, intervalMs: 48 },
  { position: 2, writeMs: 5_000, intervalMs: 96 },
])(
  "behind $position waiters, with writes of $writeMs ms, a waiter polls after $intervalMs ms",
  async ({ position, writeMs, intervalMs }) => {
    const clock = manualClock();
    const polled = new PollTimer(clock)
      .next("a", { id: String(position), writeMs }, READING)
      .then(() => clock.monotonicMs());
    await clock.advance(100);
    expect(await polled).toBe(intervalMs);
  },
);
