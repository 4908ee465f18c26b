import type { RandomStream } from "@holdfast/command-line/random-stream";
import type { ClockTraits } from "../world/host-clock.ts";
import type { Scenario } from "./scenario.ts";

/** The limits of a clock's error. */
export interface ClockLimits {
  /** The largest relative error of the clock's rate. */
  readonly drift: number;
  /** The largest initial offset of the wall clock, in either direction. */
  readonly wallMs: number;
}

const WALL_MS = 1_800_000_000_000;
const HOUR_MS = 3_600_000;
/** Slightly below the 1% drift between client and server that `driftMs` allows. */
const APART_MAX = 0.009;
/** Server clocks are synchronized, because tokens continue from them after a data loss. */
const SERVER_WALL_MS = 100;
/** The largest offset of a member's clock, as a fraction of the restart guard. It is well within what voting needs. */
const GUARD_SHARE = 0.05;
/** An upper bound on the duration of a run. */
const RUN_MS_MAX = 1_000_000;

/** The clock of a client whose server has an exact clock. */
export const FULL_DRIFT_CLOCK: ClockLimits = { drift: APART_MAX, wallMs: HOUR_MS };

/** A client's wall clock can be arbitrarily wrong. */
export function clientClock({ memberCount }: Scenario): ClockLimits {
  return { drift: memberCount > 1 ? APART_MAX : APART_MAX / 2, wallMs: HOUR_MS };
}

/** A server's clock is nearly correct, and the clocks of a quorum must agree for the whole run. */
export function serverClock({ memberCount, restartGuardMs }: Scenario): ClockLimits {
  if (memberCount === 1) return { drift: APART_MAX / 2, wallMs: SERVER_WALL_MS };
  const wallMs = Math.min(SERVER_WALL_MS, restartGuardMs * GUARD_SHARE);
  return { drift: wallMs / RUN_MS_MAX, wallMs };
}

export function drawClock(random: RandomStream, { drift, wallMs }: ClockLimits): ClockTraits {
  const isExtreme = random.chance(0.3);
  const share = isExtreme ? random.pick([-1, 1]) : random.between(-1, 1);
  return {
    rate: 1 + share * drift,
    monotonicOriginMs: random.between(0, 1e6),
    bootOriginMs: random.between(1e6, 1e9),
    wallOriginMs: WALL_MS + random.between(-wallMs, wallMs),
  };
}
