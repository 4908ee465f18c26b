import { LockError, type LockManager } from "@holdfast/core";
import { expect } from "vitest";
import { World } from "../../src/world/world.ts";
import { Deployment, type Fault } from "./deployment.ts";
import { HOLD_MS } from "./requests.ts";
import { finish, sleep } from "./virtual-time.ts";

export interface AttemptLoad {
  readonly serverCount: number;
  readonly ttlMs: number;
  /** The faults of the first servers. */
  readonly faults?: readonly Fault[];
  /** The rank of the first server for the name. Default: 0, which makes that server the arbiter. */
  readonly rank?: number;
}

/** The number of calls with each outcome: `ran`, `held` or an error code. An outcome that no call had is absent. */
type Outcomes = { ran?: number } & Record<string, number>;

const PROCESS_COUNT = 8;
const MEAN_INTERVAL_MS = 100;
/** The calls of this period are not counted, because the processes are still detecting the fault. */
const DETECTION_MS = 5_000;
/** About 2,400 calls. */
const MEASURED_MS = 30_000;
/** Outlasts the load, so that a restarted server abstains throughout. */
const RESTART_GUARD_MS = 61_000;

/** Lets processes in zones call `tryUsing` on one name, in virtual time. Fails if two holds overlap. */
export async function measureAttempts(load: AttemptLoad): Promise<Outcomes> {
  const world = new World(1);
  const deployment = new Deployment(world, {
    ...load,
    hasZones: true,
    processCount: PROCESS_COUNT,
    restartGuardMs: RESTART_GUARD_MS,
  });
  const outcomes: Outcomes = {};
  let holderCount = 0;

  async function hold(): Promise<void> {
    holderCount += 1;
    expect(holderCount, "the number of holders").toBe(1);
    await sleep(world, HOLD_MS);
    holderCount -= 1;
  }

  async function call(locks: LockManager, name: string, dueMs: number): Promise<void> {
    await sleep(world, dueMs);
    const outcome = await locks
      .tryUsing(name, hold)
      .then(({ ran }) => (ran ? "ran" : "held"), codeOf);
    if (dueMs >= DETECTION_MS) outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  }

  async function run(): Promise<void> {
    await deployment.warmUp();
    deployment.inject(load.faults ?? []);
    const name = deployment.nameWithRank("job", load.rank ?? 0);
    const calls = deployment.processes.flatMap((locks, at) =>
      drawTimes(world, at).map((dueMs) => call(locks, name, dueMs)),
    );
    await Promise.all(calls);
  }

  await finish(world, run());
  return outcomes;
}

/** Draws the times of one process's calls. They are the same for every fault, because a slow call does not delay the next. */
function drawTimes(world: World, processIndex: number): number[] {
  const random = world.random(`calls of process ${processIndex}`);
  const intervalMs = (): number => 2 * MEAN_INTERVAL_MS * random.fraction();
  const times: number[] = [];
  for (let dueMs = intervalMs(); dueMs < DETECTION_MS + MEASURED_MS; dueMs += intervalMs()) {
    times.push(dueMs);
  }
  return times;
}

function codeOf(error: unknown): string {
  if (LockError.is(error)) return error.code;
  throw error;
}
