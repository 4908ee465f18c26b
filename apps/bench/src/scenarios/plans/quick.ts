import { mainStrategyIds } from "@holdfast/backends/bench/strategies";
import type { Strategy } from "@holdfast/backends/bench/strategy";
import { tunedIdOf } from "../../harness/library.ts";
import type { Scenario } from "../../harness/scenario.ts";

/** The default number of rounds and slice length of `--quick`. */
export const QUICK_ROUNDS = 3;
export const QUICK_SECONDS = 0.2;

const OLD_PEER = /^node-redlock-4/;

/** The default strategies of `--quick`: the main backends, and each peer's best single-server configuration. */
export function quickStrategies(known: readonly Strategy[]): readonly Strategy[] {
  const ids = new Set(known.map(({ id }) => id));
  const main = known.filter(({ id }) => mainStrategyIds.includes(id));
  const mainIds = main.flatMap(({ id, comparedWith }) => [id, ...comparedWith]);
  const backends = main.map(({ backend }) => backend);
  return known.filter(({ id, isPeer, backend, servers = 1 }) => {
    if (backend === "file" || !backends.includes(backend)) return false;
    if (isPeer !== true) return mainIds.includes(id);
    return servers === 1 && !ids.has(tunedIdOf(id)) && !OLD_PEER.test(id);
  });
}

/** The default scenarios of `--quick`, reduced to their quick variants. */
export function quickScenarios(known: readonly Scenario[]): readonly Scenario[] {
  return known
    .map((scenario) => ({
      ...scenario,
      variants: scenario.variants.filter(({ quick }) => quick === true),
    }))
    .filter(({ variants }) => variants.length > 0);
}
