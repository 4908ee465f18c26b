/** Something that somebody wants to know of a lock, and the figure that answers it. */
export interface Question {
  readonly title: string;
  readonly scenario: string;
  /** The first of them that a result has is its figure. */
  readonly metrics: readonly string[];
  /** What stands behind the figure and its unit. */
  readonly words: string;
  readonly better: "less" | "more";
}

type Less = readonly [title: string, figure: string, words: string];

/** `figure` is the scenario and its metrics. */
function less(...[title, figure, words]: Less): Question {
  const [scenario = "", ...metrics] = figure.split(" ");
  return { title, scenario, metrics, words, better: "less" };
}

function more(...ask: Less): Question {
  return { ...less(...ask), better: "more" };
}

/** The crowd tells locks apart best. */
export const crowdQuestion: Question = more(
  "Throughput under contention",
  "contended switchesPerSecond",
  "hand-offs per second",
);

/** All that a page answers. The first ones that a run has figures for are not folded in. */
export const questions: readonly Question[] = [
  crowdQuestion,
  less("Uncontended latency", "uncontended p50Us", "to acquire and release"),
  less("Hand-off between processes", "handoff handoffP50Ms", "from release to grant"),
  less("Tail latency under contention", "contended waitP99Ms", "at the 99th percentile"),
  more("Contention within one process", "local acquisitionsPerSecond", "acquisitions per second"),
  more(
    "Contention without local hand-off",
    "cross-process switchesPerSecond",
    "hand-offs per second",
  ),
  more("Semaphore", "semaphore acquisitionsPerSecond", "acquisitions per second"),
  more("Read locks", "readers acquisitionsPerSecond", "reads per second"),
  more("Several names at once", "multiple setsPerSecond", "sets per second"),
  less("Recovery after a crash", "crash grantMs", "until a waiter acquires the lock"),
  less("Loss detection after a pause", "pause toldMs", "until the holder is notified"),
  less("Stale writes after a pause", "pause lostWritesFenced lostWrites", "lost writes"),
  less("A minority of the servers is down", "member-down p99Us", "at the 99th percentile"),
  less("A minority of the servers hangs", "member-hung p99Us", "at the 99th percentile"),
  less("Many held locks", "holding heapKibPerLease", "of heap per lease"),
  less("Many waiters for one lock", "waiters handoffNs", "per hand-off"),
];
