import { describe, expect, test } from "vitest";
import { checkers } from "../src/check-all.ts";
import { catalogue } from "./broken/catalogue.ts";
import { findCaught } from "./broken/find-caught.ts";

describe("a broken provider, compared with a correct provider that passes", () => {
  test.each(catalogue)("$id is caught by $caughtBy", async (broken) => {
    expect(await findCaught(broken)).toBeDefined();
  });
});

test("every checker is needed to detect some broken provider", () => {
  const names = new Set(catalogue.map(({ caughtBy }) => caughtBy));
  expect([...names].sort()).toEqual(Object.keys(checkers).sort());
});

test("every broken provider has its own name", () => {
  expect(new Set(catalogue.map(({ id }) => id)).size).toBe(catalogue.length);
});
