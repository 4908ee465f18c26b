import type { WorkloadRow } from "./workload-result.ts";

/** One of two equal backends wins this many rounds in a row in 1 of 16 runs. */
export const PAIRED_ROUNDS_MIN = 5;
/** If the rounds cannot separate p99 waits that differ by more than this, they vary too much. */
const LEVEL_RATIO_MAX = 1.5;

/** The figure by which {@link isLevel} compares rows. */
export const RANKED_FIGURE = "each round's p99";

/**
 * False if `row` is clearly slower than `other`. A round's slowest waits depend more on its arrivals than on the backend,
 * so enough rounds are compared in pairs.
 */
export function isLevel(row: WorkloadRow, other: WorkloadRow): boolean {
  const [rowMs, otherMs] = [roundsOf(row), roundsOf(other)];
  if (rowMs.length < PAIRED_ROUNDS_MIN) return Math.min(...rowMs) <= Math.max(...otherMs);
  return rowMs.some((ms, round) => ms <= (otherMs[round] ?? 0));
}

/** False if the p99 waits differ too much to be called level, whatever their rounds show. */
export function isClose({ p99Ms: oneMs }: WorkloadRow, { p99Ms: otherMs }: WorkloadRow): boolean {
  if (oneMs === null || otherMs === null) return false;
  return Math.max(oneMs, otherMs) <= LEVEL_RATIO_MAX * Math.min(oneMs, otherMs);
}

function roundsOf({ roundP99Ms }: WorkloadRow): readonly number[] {
  return roundP99Ms.map((ms) => ms ?? Number.POSITIVE_INFINITY);
}
