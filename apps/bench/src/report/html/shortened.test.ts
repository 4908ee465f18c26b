import { expect, test } from "vitest";
import { shortened } from "./shortened.ts";

const SAME = "x".repeat(40);

test.each([
  ["at either end", [`a${SAME}`, `b${SAME}`, `b${SAME}c`]],
  ["in two distant places", ["aa", "ab", "ba", "bb"].map((pair) => ["", ...pair, ""].join(SAME))],
  ["only in length", [SAME, `${SAME}x`, `${SAME}xx`]],
])("names that differ %s get distinct labels that fit", (_title, names) => {
  for (const lengthMax of [14, 30]) {
    const labels = names.map((name) => shortened(name, lengthMax, names));
    expect(new Set(labels).size).toBe(names.length);
    expect(labels.filter(({ length }) => length > lengthMax)).toEqual([]);
  }
});
