import { RandomStream } from "@holdfast/command-line/random-stream";
import type { WorkloadSettings } from "./workload-settings.ts";

type Holds = Pick<WorkloadSettings, "holdMs" | "holdP99Ms">;

/** The p99 of a log-normal distribution is at most 15 times its mean, and near that limit a few holds dominate the mean. */
export const HOLD_P99_RATIO_MAX = 10;

/** The 99th and 99.99th percentiles of the standard normal distribution. */
const Z_P99 = 2.326;
const Z_MAX = 3.719;

/** Returns a function that draws the next hold. Its stream is separate, so varying holds do not change the arrivals. */
export function holdDrawer(holds: Holds, seed: number): () => number {
  if (!holdsVary(holds)) return () => holds.holdMs;
  const random = new RandomStream(seed, "holds");
  return () => {
    // The Box-Muller transform.
    const radius = Math.sqrt(-2 * Math.log(1 - random.fraction()));
    const z = radius * Math.cos(2 * Math.PI * random.fraction());
    // A timer would drop the fraction of a millisecond, and so lower the mean.
    return Math.round(holdMsAt(holds, Math.min(z, Z_MAX)));
  };
}

export function holdsVary(holds: Holds): boolean {
  return sigmaOf(holds) > 0;
}

/** The longest hold that is drawn. The bound lets a slice end, and lowers the mean by less than 0.4%. */
export function holdMsMaxOf(holds: Holds): number {
  return holdsVary(holds) ? Math.ceil(holdMsAt(holds, Z_MAX)) : holds.holdMs;
}

/** The mean length of the hold that a waiter finds, which sets the pace of a queue. A waiter more often meets a long hold. */
export function blockingHoldMsOf(holds: Holds): number {
  return holds.holdMs * Math.exp(sigmaOf(holds) ** 2);
}

function holdMsAt(holds: Holds, z: number): number {
  const sigma = sigmaOf(holds);
  return holds.holdMs * Math.exp(z * sigma - sigma ** 2 / 2);
}

/** The smaller solution of p99 ÷ mean = exp(zσ − σ² ÷ 2). */
function sigmaOf({ holdMs, holdP99Ms = holdMs }: Holds): number {
  if (holdP99Ms <= holdMs) return 0;
  return Z_P99 - Math.sqrt(Z_P99 ** 2 - 2 * Math.log(holdP99Ms / holdMs));
}
