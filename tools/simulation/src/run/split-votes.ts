import type { RandomStream } from "@holdfast/command-line/random-stream";
import { nsOf } from "../world/nanoseconds.ts";
import type { Client } from "./client.ts";
import type { Faults } from "./faults.ts";
import type { Run } from "./run.ts";
import { SplitVote } from "./split-vote.ts";

/** Longer than a driver needs to connect, and than the rounding of a server's uptime. */
const SETTLE_MS = 3_000;

/** The services of the run that a split vote uses. */
export interface SplitVoteServices {
  readonly faults: Faults;
  /** Registers work that must finish before the run ends. */
  track(client: Client, work: Promise<void>): void;
}

/**
 * The `split-votes` workload: one {@link SplitVote} after another, each on a quorum that has fully recovered. Random calls
 * and faults rarely combine a split vote with a failure before the repair.
 */
export function startSplitVotes(run: Run, services: SplitVoteServices): void {
  const { world, scenario } = run;
  const random: RandomStream = world.random("split votes");
  const next = (delayMs: number): void => {
    world.scheduler.after(nsOf(delayMs), () => {
      if (run.isHealing) return;
      const ended = new SplitVote(run, random, services).run();
      void ended.then(() => next(scenario.restartGuardMs + SETTLE_MS));
    });
  };
  next(SETTLE_MS);
}
