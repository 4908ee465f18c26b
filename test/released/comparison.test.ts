import { expect, test } from "vitest";
import { type Difference, missingEntries, staleTitles } from "./comparison.ts";

const quoting = (entry: string): Difference => ({ from: ["0.2.0"], entry, now: {} });

test("a listed difference is stale if the release observes the same, or no program has its title", () => {
  const listed = { ...quoting(""), now: { changed: [2], same: [1], removed: 1 } };
  expect(staleTitles([listed], { changed: [1], same: [1] })).toEqual(["same", "removed"]);
});

test.each([
  ["changelog", "A lease starts with at least half of its TTL"],
  ["changelog's upgrade steps", "Version 0.3.0 needs no change to stored data"],
])("an entry in the %s counts only for earlier releases", (_page, entry) => {
  expect(missingEntries([quoting(entry)], "0.2.0")).toEqual([]);
  expect(missingEntries([quoting(entry)], "0.3.0")).toEqual([entry]);
});

test.each(["", "Leases are now blue"])("the entry %j is missing", (entry) => {
  expect(missingEntries([quoting(entry)], "0.2.0")).toEqual([entry]);
});
