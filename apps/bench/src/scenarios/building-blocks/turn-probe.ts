import type { Probe, Sample } from "../../harness/scenario.ts";
import type { ServerCost, ServerMeter } from "../../harness/servers/server-meter.ts";
import { Latencies } from "./latencies.ts";
import { LEAD_IN_SECONDS } from "./warm-up.ts";

/**
 * Reading a server's counters can cost it as much CPU time as a turn. They are therefore read around a separate slice
 * in each round, which is at most this long.
 */
const METERED_SECONDS_MAX = 0.25;

/** What a process did in one turn. */
export interface Turn {
  /** The number of cycles. */
  readonly count: number;
  readonly elapsedUs: number;
  /** The durations of the cycles that were timed. */
  readonly latenciesUs: readonly number[];
}

/** The turns of one round. */
export interface Round<Taken extends Turn> {
  /** Returns the sum of a value over all turns. */
  readonly sum: (valueIn: (turn: Taken) => number) => number;
  readonly latencies: Latencies;
  /** The servers' cost of one cycle. Undefined without metered servers. */
  readonly cost: ServerCost | undefined;
}

interface TurnProbeOptions<Taken extends Turn> {
  readonly meter: ServerMeter;
  /** Runs the workload for about `seconds`. */
  readonly run: (seconds: number) => Promise<Taken>;
  readonly sampleOf: (round: Round<Taken>) => Partial<Sample>;
}

/** Returns a probe for a workload that can stop after any cycle, and is therefore measured in short turns. */
export function turnProbe<Taken extends Turn>({
  meter,
  run,
  sampleOf,
}: TurnProbeOptions<Taken>): Probe {
  let turns: Taken[] = [];
  let cost: ServerCost | undefined;
  return {
    async warmUp(seconds) {
      if (meter.hasServers) await meter.learn(() => run(seconds));
    },
    async prepare(seconds) {
      turns = [];
      await run(LEAD_IN_SECONDS);
      if (!meter.hasServers) return;
      const meteredSeconds = Math.min(seconds, METERED_SECONDS_MAX);
      const { value, cost: all } = await meter.measure(() => run(meteredSeconds));
      cost = all && { commands: all.commands / value.count, cpuUs: all.cpuUs / value.count };
    },
    async takeTurn(seconds) {
      const turn = await run(seconds);
      turns.push(turn);
      return turn.elapsedUs / 1e6;
    },
    async measure() {
      const latencies = new Latencies();
      for (const us of turns.flatMap(({ latenciesUs }) => latenciesUs)) latencies.record(us);
      const sum: Round<Taken>["sum"] = (valueIn) =>
        turns.reduce((total, turn) => total + valueIn(turn), 0);
      return sampleOf({ sum, latencies, cost });
    },
  };
}
