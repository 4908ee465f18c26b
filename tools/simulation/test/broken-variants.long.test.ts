import { describe, expect, test } from "vitest";
import { runSeed } from "../src/run/run-seed.ts";
import { type BrokenVariant, SEEDS_MAX } from "./broken/broken-provider.ts";
import { brokenProviders } from "./broken/broken-providers.ts";
import { brokenQuorums } from "./broken/broken-quorums.ts";

describe(`within ${SEEDS_MAX} seeds, the simulation detects`, () => {
  test.each([...brokenProviders, ...brokenQuorums])(
    "$id",
    { timeout: 300_000 },
    async (variant) => {
      expect(await seedNoticing(variant)).toBeDefined();
    },
  );
});

/** Returns the first seed that fails with the defect and passes without it. */
async function seedNoticing({ topology, sabotage }: BrokenVariant): Promise<number | undefined> {
  for (let seed = 1; seed <= SEEDS_MAX; seed += 1) {
    const broken = await runSeed(seed, { topology, workload: "random", sabotage });
    if (broken.violations.length === 0) continue;
    const whole = await runSeed(seed, { topology, workload: "random" });
    if (whole.violations.length === 0) return seed;
  }
  return undefined;
}
