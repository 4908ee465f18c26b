import { createHistogram, type RecordableHistogram } from "node:perf_hooks";

/** A latency histogram with constant memory usage and three significant digits. */
export class Latencies {
  readonly #nanoseconds: RecordableHistogram = createHistogram();

  record(latencyUs: number): void {
    this.#nanoseconds.record(Math.max(1, Math.round(latencyUs * 1_000)));
  }

  /** Returns the latency at a percentile, or NaN if nothing was recorded. */
  percentileUs(percent: number): number {
    const { count } = this.#nanoseconds;
    return count === 0 ? Number.NaN : this.#nanoseconds.percentile(percent) / 1_000;
  }
}
