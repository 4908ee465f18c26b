import { type Exploration, explore, type Model } from "./explore.ts";

/** A named model to explore. */
export interface ModelCase {
  readonly id: string;
  /** The scope, or the broken rule, as shown in the result table. */
  readonly title: string;
  /** True if a rule is broken on purpose, so the exploration must find a violation. */
  readonly isBroken: boolean;
  readonly model: () => Model;
}

/** Limits an exploration to about 2 GB of memory. */
const STATES_MAX = 30_000_000;

export function exploreCase({ model }: ModelCase): Exploration {
  return explore(model(), STATES_MAX);
}
