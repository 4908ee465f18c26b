import { RandomStream } from "@holdfast/command-line/random-stream";
import { holdDrawer } from "./holds.ts";
import type { WorkloadSettings } from "./workload-settings.ts";

/** A scheduled request. Times are relative to the start of its slice. */
export interface Arrival {
  readonly dueMs: number;
  /** The hot names have the lowest numbers. */
  readonly name: number;
  readonly process: number;
  readonly holdMs: number;
}

/** What happened to an arrival. A time is absent if the request did not get that far. */
export interface Call extends Arrival {
  sentMs?: number;
  grantedMs?: number;
  endedMs?: number;
  outcome: "served" | "failed" | "unfinished";
}

/** Returns a Poisson process, which depends only on the arguments. */
export function arrivalsOf(
  settings: WorkloadSettings,
  seconds: number,
  seed: number,
): readonly Arrival[] {
  const { rate, names, hot, hotPercent, processes } = settings;
  const nextHoldMs = holdDrawer(settings, seed);
  const random = new RandomStream(seed, "arrivals");
  const gapMs = () => (-Math.log(1 - random.fraction()) * 1000) / rate;
  const arrivals: Arrival[] = [];
  for (let dueMs = gapMs(); dueMs < seconds * 1000; dueMs += gapMs()) {
    const isHot = random.chance(hotPercent / 100);
    const name = isHot ? random.integer(0, hot - 1) : random.integer(hot, names - 1);
    arrivals.push({ dueMs, name, process: random.integer(0, processes - 1), holdMs: nextHoldMs() });
  }
  return arrivals;
}
