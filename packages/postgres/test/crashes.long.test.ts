import { test } from "vitest";
import { crashRepeatedly } from "./crash-repeatedly.ts";

const count = 20;

test.each([
  { flushEachToken: true, losesPower: false, othersBytes: 3_000_000 },
  { flushEachToken: true, losesPower: true, othersBytes: 3_000_000 },
  { flushEachToken: false, losesPower: false, othersBytes: 900_000 },
  { flushEachToken: false, losesPower: true, othersBytes: 900_000 },
  // Enough WAL to make the provider flush again.
  { flushEachToken: false, losesPower: true, othersBytes: 1_500_000 },
])(
  "G-04 tokens increase across 20 crashes and a promotion: %j",
  async (how) => {
    await crashRepeatedly({ count, ...how });
  },
  300_000,
);
