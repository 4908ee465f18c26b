import { tunedIdOf } from "../harness/library.ts";
import { HEADLINE_PEERS } from "../report/sections/family.ts";
import {
  contention,
  distant,
  manyCallers,
  type NamedVariant,
  oneCaller,
  onePerProcess,
} from "../scenarios/plans/named-variants.ts";

/** The strategy that the README shows. */
export const HEADLINE = "redis-ioredis";

/** A row of the README's table. */
export interface HeadlineRow {
  readonly title: string;
  readonly namedVariant: NamedVariant;
  /** The table shows the first metric. All must pass the noise check. */
  readonly metrics: readonly [string, ...string[]];
  /** Holdfast, followed by {@link HEADLINE_PEERS}. */
  readonly strategyIds: readonly string[];
}

/** The rows with latency come first, because a production server is reached over a network. */
export const HEADLINE_ROWS: readonly HeadlineRow[] = [
  free("Time to lock and unlock, 2 ms network latency", distant(oneCaller), "p50Us"),
  contended("64 callers take turns on one lock, 2 ms network latency", distant(contention)),
  free("Time to lock and unlock, local server", oneCaller, "p50Us"),
  free("64 callers take separate locks, local server", manyCallers, "cyclesPerSecond"),
  contended("4 processes take turns on one lock, local server", onePerProcess),
];

function free(title: string, namedVariant: NamedVariant, metric: string): HeadlineRow {
  const strategyIds = [HEADLINE, ...HEADLINE_PEERS];
  return { title, namedVariant, metrics: [metric], strategyIds };
}

/** New holders alone would hide that a library which polls lets one caller retake the lock at a high rate. */
function contended(title: string, namedVariant: NamedVariant): HeadlineRow {
  const strategyIds = [HEADLINE, ...HEADLINE_PEERS.map(tunedIdOf)];
  return {
    title,
    namedVariant,
    metrics: ["acquisitionsPerSecond", "switchesPerSecond"],
    strategyIds,
  };
}
