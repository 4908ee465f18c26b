import type { Metric } from "../scenario.ts";
import { quotients, type SampleList } from "./summary.ts";

/** The maximum width of the range that contains the control's ratios and the ideal ratio of 1. */
const WIDTH_MAX = 0.3;

/**
 * Returns the compared metrics for which two measurements of the same strategy disagree. The lowest and highest eighth
 * of the rounds are dropped. With eight rounds, the rest is a 93% confidence interval for the median (sign test).
 */
export function noisyMetrics(
  metrics: readonly Metric[],
  own: SampleList,
  again: SampleList,
): readonly string[] {
  return metrics.flatMap((metric) => {
    if (!metric.compared) return [];
    const values = quotients(metric, own, again).toSorted((a, b) => a - b);
    const left = Math.floor(values.length / 8);
    const middle = [1, ...values.slice(left, values.length - left)];
    return Math.max(...middle) - Math.min(...middle) > WIDTH_MAX ? [metric.id] : [];
  });
}
