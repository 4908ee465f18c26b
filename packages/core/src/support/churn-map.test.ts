import { expect, test } from "vitest";
import { ChurnMap } from "./churn-map.ts";

test("entries keep their order while the map is copied, also during an iteration", () => {
  const map = new ChurnMap<number, number>();
  for (let key = 0; key < 1_000; key += 1) map.set(key, key);
  for (const key of map.values()) if (key % 100 !== 0) map.delete(key);
  map.set(-1, -1);
  expect([...map.values()]).toEqual([0, 100, 200, 300, 400, 500, 600, 700, 800, 900, -1]);
  expect([map.size, map.get(900), map.get(901)]).toEqual([11, 900, undefined]);
});
