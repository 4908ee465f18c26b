import type { LockManager } from "@holdfast/core";
import { expect } from "vitest";
import { World } from "../../src/world/world.ts";
import { Deployment, type Fault, type Layout } from "./deployment.ts";
import {
  drawRequests,
  HOLD_MS,
  HOT_NAME_COUNT,
  onIdealLock,
  overlapCount,
  p99WaitMs,
  type Request,
  type Served,
} from "./requests.ts";
import { finish, sleep } from "./virtual-time.ts";

export interface Load extends Layout {
  /** The faults of the first servers. */
  readonly faults?: readonly Fault[];
  /** When the servers that are down or frozen return. Only later requests are measured. Default: never. */
  readonly returnsAtMs?: number;
  /** The rank of the first server for every hot name. Default: another rank for each name. */
  readonly rank?: number;
  readonly seed?: number;
}

export interface Waits {
  readonly p99Ms: number;
  /** The p99 wait, divided by that of an ideal lock with the same requests. */
  readonly timesIdeal: number;
  readonly commandsPerRequest: number;
}

/** The factor by which the failure of a minority of the servers may raise the p99. */
export const FAULT_FACTOR_MAX = 1.3;

/** The requests of this period are not measured, because the clients are still detecting a fault or its end. */
const SETTLE_MS = 5_000;
/** About 3,000 requests. */
const MEASURED_MS = 30_000;
const WAIT_MS_MAX = 10_000;

/** Sends a service's load through the library in virtual time. Fails if a request fails, or if two holds overlap. */
export async function measureWaits(load: Load): Promise<Waits> {
  const world = new World(load.seed ?? 1);
  const deployment = new Deployment(world, load);
  const settledMs = (load.returnsAtMs ?? 0) + SETTLE_MS;
  const requests = drawRequests(world.random("requests"), settledMs + MEASURED_MS);
  const served = await finish(world, serve(requests, { world, deployment, load }));
  expect(overlapCount(served), "the overlaps").toBe(0);
  const measured = (all: readonly Served[]) => all.filter(({ dueMs }) => dueMs >= settledMs);
  const p99Ms = p99WaitMs(measured(served));
  return {
    p99Ms,
    timesIdeal: p99Ms / p99WaitMs(measured(onIdealLock(served))),
    commandsPerRequest: deployment.commandCount / requests.length,
  };
}

interface Scene {
  readonly world: World;
  readonly deployment: Deployment;
  readonly load: Load;
}

async function serve(requests: readonly Request[], scene: Scene): Promise<Served[]> {
  const { world, deployment, load } = scene;
  const hotNames = Array.from({ length: HOT_NAME_COUNT }, (_, at) =>
    deployment.nameWithRank(`hot-${at}`, load.rank ?? at),
  );
  await deployment.warmUp();
  deployment.inject(load.faults ?? []);
  if (load.returnsAtMs !== undefined) {
    void sleep(world, load.returnsAtMs).then(() => deployment.restore());
  }
  deployment.commandCount = 0;
  const startMs = world.nowMs;
  const call = async (request: Request): Promise<Served> => {
    const locks = deployment.processes[request.processIndex] as LockManager;
    const hold = async (): Promise<Served> => {
      const grantedMs = world.nowMs - startMs;
      await sleep(world, HOLD_MS);
      return { ...request, grantedMs, endedMs: world.nowMs - startMs };
    };
    await sleep(world, request.dueMs);
    const name = hotNames[request.nameIndex] ?? `cold-${request.nameIndex}`;
    return await locks.using(name, hold, { waitMs: WAIT_MS_MAX });
  };
  return await Promise.all(requests.map(call));
}
