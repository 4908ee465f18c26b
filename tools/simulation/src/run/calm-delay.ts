import type { DelayTraits } from "../world/link.ts";
import type { Scenario } from "./scenario.ts";

const DELAY_MS_MIN = 0.05;

/** The network delays while no fault is active. */
export function calm({ delayMsMax }: Scenario): DelayTraits {
  return { msMin: DELAY_MS_MIN, msMax: delayMsMax, spikeChance: 0, spikeMsMax: 0 };
}
