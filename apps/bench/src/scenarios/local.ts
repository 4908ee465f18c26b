import type { LockClient } from "@holdfast/backends/bench/strategy";
import pTimeout from "p-timeout";
import { jainIndex } from "../harness/figures/jain-index.ts";
import type { Scenario } from "../harness/scenario.ts";
import { LEAD_IN_SECONDS } from "./building-blocks/warm-up.ts";

/** How long the queue may take to drain after the slice ends. */
const DRAIN_MS_MAX = 3_000;
/** A contender stops after this many consecutive failures, to avoid a busy loop. */
const FAILURE_COUNT_MAX = 10;

/** Measures contention between callers in a single process. */
export const local: Scenario = {
  id: "local",
  about: "16 callers in one process compete for one lock: throughput, commands, fairness",
  usesServer: true,
  secondsDefault: 0.5,
  roundsDefault: 8,
  metrics: [
    { id: "acquisitionsPerSecond", title: "acquired\n/s", kind: "per-second", compared: true },
    { id: "switchesPerSecond", title: "new holders\n/s", kind: "per-second", compared: true },
    { id: "commandsPerAcquisition", title: "commands", kind: "count" },
    { id: "jain", title: "fairness\n(Jain)", kind: "index" },
    { id: "starved", title: "starved", kind: "count" },
    { id: "failures", title: "failed", kind: "count" },
  ],
  variants: [{ title: "1 process × 16 contenders, 0 ms hold", params: { contenders: 16 } }],
  /** A raw driver cannot wait, so it runs a single caller. That is the upper bound without local hand-off. */
  paramsFor: ({ waits }, { params }) => (waits ? params : { contenders: 1 }),
  work: [contendLocally],
  async open({ strategy, params: { contenders = 1 }, meter, start }) {
    let fleet = await start(1);
    const run = (seconds: number, callers = contenders): Promise<Round> => {
      const name = `bench:local:${strategy.id}:${fleet.id}`;
      return fleet
        .at(0)
        .run(contendLocally, { name, contenders: callers, seconds }, seconds * 1000);
    };
    /** Replaces the process if any contender is still waiting, because it would disturb the next measurement. */
    const replaceIfStuck = async ({ abandonedCount }: Round): Promise<void> => {
      if (abandonedCount === 0) return;
      await fleet[Symbol.asyncDispose]();
      fleet = await start(1);
    };
    return {
      async warmUp(seconds) {
        await replaceIfStuck(await run(seconds));
        await replaceIfStuck(await meter.learn(() => run(seconds)));
      },
      /** One caller, because a library that polls takes seconds to drain a full queue. */
      prepare: () => run(LEAD_IN_SECONDS, 1),
      async measure(seconds) {
        const { value: round, cost } = await meter.measure(() => run(seconds));
        await replaceIfStuck(round);
        const { turns, switchCount, lateCount, failureCount: failures } = round;
        const inTime = turns.reduce((sum, count) => sum + count, 0);
        return {
          acquisitionsPerSecond: inTime / seconds,
          failures,
          // New holders and fairness do not apply to a single caller.
          ...(strategy.waits && {
            switchesPerSecond: switchCount / seconds,
            jain: jainIndex(turns),
            starved: turns.filter((count) => count === 0).length,
          }),
          commandsPerAcquisition: cost && cost.commands / (inTime + lateCount),
        };
      },
    };
  },
};

interface Round {
  /** Acquisitions of each contender within the slice. */
  readonly turns: readonly number[];
  /** Acquisitions by a different contender than the previous holder. */
  readonly switchCount: number;
  /** Acquisitions while the queue drained after the slice. They are included in the server's command count. */
  readonly lateCount: number;
  /** Contenders that were still waiting after the drain timeout. They keep running. */
  readonly abandonedCount: number;
  readonly failureCount: number;
}

interface ContendRequest {
  readonly name: string;
  readonly contenders: number;
  readonly seconds: number;
}

/** Makes all contenders acquire and release the lock repeatedly with no hold time, and counts the acquisitions. */
export async function contendLocally(client: LockClient, request: ContendRequest): Promise<Round> {
  const { name, contenders, seconds } = request;
  const untilMs = performance.now() + seconds * 1000;
  const turns = new Array<number>(contenders).fill(0);
  const counts = { switchCount: 0, lateCount: 0, failureCount: 0, abandonedCount: contenders };
  let latest = -1;
  const takeTurn = async (contender: number): Promise<void> => {
    const holding = await client.acquire(name);
    if (performance.now() < untilMs) {
      turns[contender] = (turns[contender] ?? 0) + 1;
      if (latest !== contender) counts.switchCount += 1;
      latest = contender;
    } else counts.lateCount += 1;
    const released = client.release(name, holding);
    if (released !== undefined) await released;
  };
  const contend = async (contender: number): Promise<void> => {
    let failuresInRow = 0;
    while (performance.now() < untilMs && failuresInRow < FAILURE_COUNT_MAX) {
      try {
        await takeTurn(contender);
        failuresInRow = 0;
      } catch {
        failuresInRow += 1;
        counts.failureCount += 1;
      }
    }
    counts.abandonedCount -= 1;
  };
  await pTimeout(Promise.all(turns.map((_, contender) => contend(contender))), {
    milliseconds: seconds * 1000 + DRAIN_MS_MAX,
    fallback: () => [],
  });
  return { turns, ...counts };
}
