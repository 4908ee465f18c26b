import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { entryId } from "../../packages/core/dist/built-in/lease-table/locks/attempts.js";
import { replay } from "../../packages/core/dist/built-in/lease-table/rows/row-format.js";

/**
 * Row bodies recorded from PostgreSQL. Versions that replay a body differently can both grant its lock, so never update
 * these records: introduce a new row format instead.
 */
const RECORDS: readonly { title: string; body: string; state: unknown }[] = JSON.parse(
  readFileSync(new URL("stored/lease-table-format-1.json", import.meta.url), "utf8"),
);

test.each(RECORDS)("format 1: $title", ({ body, state }) => {
  expect(replay(body).view.state).toEqual(state);
});

test("format 1: a ticket's holder ID maps to the same entry", () => {
  expect(entryId("holder")).toBe("bkU4ba6wuG2hrExgkAHR");
});

test("format 1: a row has at most 10,000 holders and 1,000 waiters", () => {
  const reader = { op: "acquire", limit: 0, units: 1, us: 10, wait: true };
  const holders = Array.from({ length: 9_999 }, (_, at) => ({
    id: `h${at}`,
    limit: 0,
    units: 1,
    until: 9,
  }));
  const operations = Array.from({ length: 1_002 }, (_, at) => ({ ...reader, id: `r${at}` }));
  const snapshot = JSON.stringify({ holders, waiters: [], tombstones: [] });
  const { state } = replay(`${snapshot}\n${JSON.stringify(operations)}\tnote@1;`).view;
  expect([state.holders.length, state.waiters.length]).toEqual([10_000, 1_000]);
});
