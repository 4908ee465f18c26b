import { expect, test } from "vitest";
import { drawClock, FULL_DRIFT_CLOCK } from "../run/clock-traits.ts";
import { World } from "../world/world.ts";
import { Checker } from "./checker.ts";
import { Cluster } from "./cluster.ts";

test.for([
  { tokens: [64n, 128n], atMost: 1, overlap: false, rules: [] },
  { tokens: [64n, 128n], atMost: 1, overlap: true, rules: ["exclusion"] },
  { tokens: [128n, 64n], atMost: 2, overlap: true, rules: [] },
  { tokens: [64n, 128n, 192n], atMost: 2, overlap: true, rules: ["exclusion"] },
  { tokens: [128n, 64n], atMost: 1, overlap: false, rules: ["token"] },
  { tokens: [64n, 64n], atMost: 1, overlap: false, rules: ["token"] },
])("the tokens $tokens with capacity $atMost and overlap $overlap violate $rules", (history) => {
  const { tokens, atMost, overlap, rules } = history;
  const world = new World(1);
  const host = world.addHost("c1", drawClock(world.random("c1"), FULL_DRIFT_CLOCK));
  const checker = new Checker(world, new Cluster(world, () => undefined));
  for (const token of tokens) {
    let leftMs = 1_000;
    checker.add({ name: "a", host, token, atMost, validForMs: () => leftMs });
    if (!overlap) leftMs = 0;
  }
  expect(checker.violations.map(({ rule }) => rule)).toEqual(rules);
});
