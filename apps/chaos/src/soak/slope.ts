import type { MemorySample } from "./memory-sample.ts";

/** The growth rate of memory, in bytes per cycle. */
export interface Slope {
  readonly leastSquares: number;
  /** The median of the slopes between all pairs of samples, which is robust against outliers. */
  readonly median: number;
  /** The smallest slope that a short run can distinguish from normal heap growth. 0 for a long run. */
  readonly resolution: number;
  readonly verdict: SlopeVerdict;
}

/** `leaks` is a failure, and `too-short` is inconclusive. */
type SlopeVerdict = "flat" | "leaks" | "too-short";

/** A slope of at least this value is a leak. */
export const BYTES_PER_CYCLE_MAX = 1;
/** Normal heap growth without a leak, from compiled code and resized hash tables. */
const GROWTH_BYTES = 2 * 2 ** 20;
/** Over this many cycles, normal growth and sampling noise are small compared with a leak. */
const CYCLES_TO_CONCLUDE = 500_000;
/** A fit through fewer samples is not meaningful. */
const SAMPLE_COUNT_MIN = 5;

interface Point {
  readonly x: number;
  readonly y: number;
}

/**
 * Fits a line through the samples' heap and external memory. A long run leaks if either fit reaches {@link
 * BYTES_PER_CYCLE_MAX}. A short run leaks only if both fits exceed that limit by the run's resolution.
 */
export function slopeOf(samples: readonly MemorySample[]): Slope {
  const points = samples.map(
    ({ cycles, heapBytes, externalBytes }): Point => ({ x: cycles, y: heapBytes + externalBytes }),
  );
  const span = (points.at(-1)?.x ?? 0) - (points[0]?.x ?? 0);
  if (points.length < SAMPLE_COUNT_MIN || span <= 0) {
    return { leastSquares: 0, median: 0, resolution: GROWTH_BYTES, verdict: "too-short" };
  }
  const resolution = span < CYCLES_TO_CONCLUDE ? GROWTH_BYTES / span : 0;
  const leastSquares = leastSquaresSlope(points);
  const median = medianSlope(points);
  const verdict = verdictOf({ leastSquares, median, resolution });
  return { leastSquares, median, resolution, verdict };
}

function verdictOf({ leastSquares, median, resolution }: Omit<Slope, "verdict">): SlopeVerdict {
  const [lower, upper] = [Math.min(leastSquares, median), Math.max(leastSquares, median)];
  if (resolution === 0) return upper < BYTES_PER_CYCLE_MAX ? "flat" : "leaks";
  return lower >= BYTES_PER_CYCLE_MAX + resolution ? "leaks" : "too-short";
}

function leastSquaresSlope(points: readonly Point[]): number {
  const meanX = mean(points.map(({ x }) => x));
  const meanY = mean(points.map(({ y }) => y));
  const rise = points.reduce((sum, { x, y }) => sum + (x - meanX) * (y - meanY), 0);
  const run = points.reduce((sum, { x }) => sum + (x - meanX) ** 2, 0);
  return rise / run;
}

/** The Theil-Sen estimator. */
function medianSlope(points: readonly Point[]): number {
  const slopes = points.flatMap((one, index) =>
    points.slice(index + 1).map((other) => (other.y - one.y) / (other.x - one.x)),
  );
  slopes.sort((a, b) => a - b);
  const middle = slopes.length / 2;
  const lower = slopes[Math.ceil(middle) - 1] ?? 0;
  const upper = slopes[Math.floor(middle)] ?? lower;
  return (lower + upper) / 2;
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}
