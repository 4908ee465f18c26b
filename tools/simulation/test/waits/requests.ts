import type { RandomStream } from "@holdfast/command-line/random-stream";

/** The default load of the benchmark's workload. */
export const PROCESS_COUNT = 4;
export const HOLD_MS = 20;
export const HOT_NAME_COUNT = 3;
const NAME_COUNT = 200;
const HOT_SHARE = 0.6;
const MEAN_INTERVAL_MS = 10;

export interface Request {
  /** The time of the call, from the start of the load. */
  readonly dueMs: number;
  /** The hot names come first. */
  readonly nameIndex: number;
  readonly processIndex: number;
}

/** A request that has held its lock. */
export interface Served extends Request {
  readonly grantedMs: number;
  readonly endedMs: number;
}

/** Draws the arrivals of a Poisson process. */
export function drawRequests(random: RandomStream, durationMs: number): Request[] {
  const requests: Request[] = [];
  const intervalMs = (): number => -Math.log(1 - random.fraction()) * MEAN_INTERVAL_MS;
  for (let dueMs = intervalMs(); dueMs < durationMs; dueMs += intervalMs()) {
    const nameIndex = random.chance(HOT_SHARE)
      ? random.integer(0, HOT_NAME_COUNT - 1)
      : random.integer(HOT_NAME_COUNT, NAME_COUNT - 1);
    requests.push({ dueMs, nameIndex, processIndex: random.integer(0, PROCESS_COUNT - 1) });
  }
  return requests;
}

/** Returns the same holds as a FIFO lock without any delay would have granted them. `served` is in order of arrival. */
export function onIdealLock(served: readonly Served[]): Served[] {
  const freeAtMs = new Map<number, number>();
  return served.map((request) => {
    const grantedMs = Math.max(request.dueMs, freeAtMs.get(request.nameIndex) ?? 0);
    const endedMs = grantedMs + request.endedMs - request.grantedMs;
    freeAtMs.set(request.nameIndex, endedMs);
    return { ...request, grantedMs, endedMs };
  });
}

export function p99WaitMs(served: readonly Served[]): number {
  const waitsMs = served.map(({ dueMs, grantedMs }) => grantedMs - dueMs).sort((a, b) => a - b);
  return waitsMs[Math.floor(0.99 * waitsMs.length)] ?? Number.NaN;
}

/** The number of holds that began before the previous hold of their name had ended. */
export function overlapCount(served: readonly Served[]): number {
  const endedMs = new Map<number, number>();
  let count = 0;
  for (const request of served.toSorted((a, b) => a.grantedMs - b.grantedMs)) {
    if (request.grantedMs < (endedMs.get(request.nameIndex) ?? 0)) count += 1;
    endedMs.set(request.nameIndex, request.endedMs);
  }
  return count;
}
