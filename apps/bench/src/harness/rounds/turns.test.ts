import { expect, test } from "vitest";
import { runTurns, TURN_SECONDS } from "./turns.ts";

/** Returns the items in the order of their turns. An item's turn takes `took[item]` seconds. */
async function turnsOf(took: Record<string, number | undefined>, seconds: number) {
  const order: string[] = [];
  await runTurns(Object.keys(took), seconds, async (item) => {
    order.push(item);
    return took[item];
  });
  return order;
}

test("every item has one turn per pass, in a changing order", async () => {
  const order = await turnsOf({ a: 1 / 32, b: 1 / 32, c: 1 / 32 }, 10);
  const passes = order.join("").match(/.../g) ?? [];
  expect(passes).toHaveLength(320);
  expect(new Set(passes)).toEqual(new Set(["abc", "acb", "bac", "bca", "cab", "cba"]));
});

test("an item whose turns take longer has fewer turns, and at least one", async () => {
  const order = await turnsOf({ a: 1 / 32, b: 1 / 16, c: 5 }, 1 / 8);
  expect(order.toSorted().join("")).toBe("aaaabbc");
});

test("an item that gives up has no further turn", async () => {
  const order = await turnsOf({ a: 1 / 32, b: undefined }, 1 / 8);
  expect(order.toSorted().join("")).toBe("aaaab");
});

test.each([
  [1, TURN_SECONDS],
  [0.01, 0.01],
  [0, 0],
])("in a round of %d s, a turn is asked to take %d s", async (seconds, expected) => {
  const asked: number[] = [];
  await runTurns(["a"], seconds, async (_item, turnSeconds) => {
    asked.push(turnSeconds);
    return 1;
  });
  expect(asked).toEqual([expected]);
});
