import { checkAll } from "../../src/check-all.ts";
import type { Violation } from "../../src/violation.ts";
import { boundsOf, runScenario } from "../world/run-scenario.ts";
import type { BrokenProvider } from "./broken-provider.ts";

const SEEDS_MAX = 40;

/**
 * Returns the first seed for which the expected checker detects the broken provider, or undefined if there is none.
 * Throws if a checker reports the correct provider for any of those seeds.
 */
export async function findCaught(broken: BrokenProvider): Promise<number | undefined> {
  const { scenario, implementation, caughtBy } = broken;
  const bounds = boundsOf(scenario);
  for (let seed = 1; seed <= SEEDS_MAX; seed += 1) {
    const [blamed] = checkAll(await runScenario(seed, scenario), bounds);
    if (blamed !== undefined) throw new Error(`seed ${seed}: ${describe(blamed)}`);
    const violations = checkAll(await runScenario(seed, scenario, implementation), bounds);
    if (violations.some(({ checker }) => checker === caughtBy)) return seed;
  }
  return undefined;
}

function describe({ checker, message }: Violation): string {
  return `${checker} reported a correct lock: ${message}`;
}
