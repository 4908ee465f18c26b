import { backendStrategyIds, strategies } from "@holdfast/backends/bench/strategies";
import type { Effort, Plan, PlanItem } from "../../harness/rounds/plan.ts";
import {
  crashedHolder,
  distant,
  manyCallers,
  type NamedVariant,
  oneCaller,
  oneWaiter,
} from "./named-variants.ts";

/** The overview stops after this time even within a round, which leaves time to stop the servers within two minutes. */
export const OVERVIEW_MS_MAX = 112_000;

const backends = strategies.filter(({ id }) => backendStrategyIds.includes(id));

/** The plan of a run without flags. It also determines which servers are installed. */
export const overviewPlan: Plan = {
  items: [
    table(oneCaller, 27, { seconds: 0.08, rounds: 3, warmUpSeconds: 3 }),
    table(manyCallers, 14, { seconds: 0.1, rounds: 3, warmUpSeconds: 0.8 }),
    table(oneWaiter, 20, { seconds: 0.1, rounds: 3, warmUpSeconds: 0.3 }),
    table(distant(oneCaller), 4, { seconds: 0.05, rounds: 3, warmUpSeconds: 0.1 }),
    table(distant(manyCallers), 9, { seconds: 0.1, rounds: 3, warmUpSeconds: 0.1 }),
    table(distant(oneWaiter), 12, { seconds: 0.1, rounds: 3, warmUpSeconds: 0 }),
    table(crashedHolder, 6, { seconds: 0, rounds: 1, isConcurrent: true }),
  ],
  seconds: undefined,
  rounds: undefined,
  budgetSeconds: 102,
};

function table(namedVariant: NamedVariant, expectedSeconds: number, effort: Effort): PlanItem {
  const timeOnly = { ...effort, isTimeOnly: true };
  return { ...namedVariant, strategies: backends, effort: timeOnly, expectedSeconds };
}
