import {
  contention,
  distant,
  manyCallers,
  oneCaller,
  onePerProcess,
  type Workload,
} from "./workloads.ts";

/** The strategy that the README shows. */
export const HEADLINE = "redis-ioredis";

/** The libraries beside it. Each has a second strategy, `ID-tuned`, for contended locks. */
export const HEADLINE_PEERS: readonly { readonly id: string; readonly title: string }[] = [
  { id: "node-redlock-5", title: "redlock 5" },
  { id: "redis-semaphore", title: "redis-semaphore" },
  { id: "verrou", title: "verrou" },
];

/** A row of the README's table. */
export interface HeadlineRow {
  readonly title: string;
  readonly workload: Workload;
  readonly metrics: readonly string[];
  /** Holdfast, followed by {@link HEADLINE_PEERS}. */
  readonly strategyIds: readonly string[];
}

/** The rows with latency come first, because a production server is reached over a network. */
export const HEADLINE_ROWS: readonly HeadlineRow[] = [
  free("A free lock, 2 ms latency", distant(oneCaller), "p50Us"),
  contended("One lock, 4 processes × 16 callers, 2 ms latency", distant(contention)),
  free("A free lock, loopback", oneCaller, "p50Us"),
  free("Free locks of 64 callers, loopback", manyCallers, "cyclesPerSecond"),
  contended("One lock, 4 processes × 1 caller, loopback", onePerProcess),
];

function free(title: string, workload: Workload, metric: string): HeadlineRow {
  const strategyIds = [HEADLINE, ...HEADLINE_PEERS.map(({ id }) => id)];
  return { title, workload, metrics: [metric], strategyIds };
}

/** Hand-offs alone would hide that a library which polls lets one caller retake the lock at a high rate. */
function contended(title: string, workload: Workload): HeadlineRow {
  const strategyIds = [HEADLINE, ...HEADLINE_PEERS.map(({ id }) => `${id}-tuned`)];
  return { title, workload, metrics: ["switchesPerSecond", "acquisitionsPerSecond"], strategyIds };
}
