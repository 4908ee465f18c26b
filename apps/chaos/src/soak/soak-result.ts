import type { SoakMeasurements } from "./message.ts";
import type { Slope } from "./slope.ts";

/** The result of a soak, as written by `--json`. */
export interface SoakResult extends SoakMeasurements {
  readonly kind: "holdfast-soak";
  readonly backend: string;
  readonly callers: number;
  /** The Node.js version. */
  readonly node: string;
  /** True if the user stopped the run early. */
  readonly isInterrupted: boolean;
  readonly slope: Slope;
}

/** Returns true if the run found no leftovers and no memory leak. */
export function isClean({ leftovers, slope }: SoakResult): boolean {
  return leftovers.length === 0 && slope.verdict !== "leaks";
}
