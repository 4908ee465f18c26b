import { setTimeout as sleep } from "node:timers/promises";
import type { Locks } from "../../packages/core/dist/index.js";

export const PROCESS_COUNT = 12;
/** The first round is not measured, because the processes join it at the same time. */
const ROUND_COUNT = 4;
const TURN_COUNT_MAX = 1.5 * PROCESS_COUNT;

/**
 * Lets the clients take one lock in turns, and describes the longest wait. `hold` resolves with false if the machine was
 * paused for so long that waiters may have lost their positions; the waits at that time are not measured.
 */
export async function longestWait(
  clients: readonly Locks[],
  hold: () => Promise<boolean>,
): Promise<string> {
  const name = crypto.randomUUID();
  let turn = 0;
  let firstMeasured = PROCESS_COUNT;
  const waits: number[] = [];
  const contend = async (locks: Locks): Promise<void> => {
    while (turn < ROUND_COUNT * PROCESS_COUNT || waits.length < PROCESS_COUNT) {
      const since = turn;
      const work = async (): Promise<void> => {
        const waited = turn - since;
        turn += 1;
        if (!(await hold())) firstMeasured = turn + PROCESS_COUNT;
        if (since >= firstMeasured) waits.push(waited);
      };
      await locks.using(name, work, { waitMs: 3_600_000 });
    }
  };
  await Promise.all(clients.map(contend));
  return `${Math.max(...waits) <= TURN_COUNT_MAX ? "at most" : "more than"} one and a half rounds`;
}

/** Returns a `hold` that takes `holdMs`, and reports a turn that was a second or more late as a pause. */
export function realTurns(holdMs: number): () => Promise<boolean> {
  let endedAtMs = performance.now();
  return async () => {
    await sleep(holdMs);
    const previousMs = endedAtMs;
    endedAtMs = performance.now();
    return endedAtMs - previousMs < holdMs + 1_000;
  };
}
