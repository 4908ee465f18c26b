import { scenarios } from "../../scenarios/all.ts";
import { QUICK_SECONDS } from "../../scenarios/plans/quick.ts";
import type { ScenarioResult } from "../../scenarios/run/scenario-result.ts";

/** Shown for a setting that no flag overrides. */
const DEFAULT = "default";
/** Counts are not comparable if the slice lengths differ by more than this factor. */
const LENGTH_RATIO_MAX = 2;

type RunFlags = Pick<ScenarioResult, "flags">;

/** Returns a run's slice length. Undefined if it did not record its flags. */
export function sliceSetting(run: RunFlags): number | string | undefined {
  return run.flags && (secondsOf(run) ?? DEFAULT);
}

/** Returns whether two runs' slice lengths are similar enough to compare the counts of a scenario. */
export function haveSimilarSlices(scenarioId: string, before: RunFlags, after: RunFlags): boolean {
  // An untimed scenario has 0.
  const own = scenarios.find(({ id }) => id === scenarioId)?.secondsDefault ?? 0;
  if (own === 0) return true;
  const [shorter = 0, longer = 0] = [before, after]
    .map((run) => secondsOf(run) ?? own)
    .toSorted((a, b) => a - b);
  return longer <= shorter * LENGTH_RATIO_MAX;
}

function secondsOf(run: RunFlags): number | undefined {
  return (
    flagValue(run, "--seconds") ?? (run.flags?.includes("--quick") ? QUICK_SECONDS : undefined)
  );
}

function flagValue({ flags = [] }: RunFlags, flag: string): number | undefined {
  const index = flags.indexOf(flag);
  return index < 0 ? undefined : Number(flags[index + 1]);
}
