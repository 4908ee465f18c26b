import { counted, UsageError } from "@holdfast/command-line";
import { blockingHoldMsOf, holdMsMaxOf } from "./holds.ts";
import { utilizationOf, type WorkloadSettings } from "./workload-settings.ts";

/** How long each backend is measured. */
export interface WorkloadEffort {
  /** The length of a slice. */
  readonly seconds: number;
  readonly rounds: number;
  /** A request that waits longer counts as unfinished, so that an overloaded slice ends. */
  readonly waitMsMax: number;
}

/** With fewer requests, the p99 depends on fewer than five of them. */
export const REQUEST_COUNT_MIN = 500;
/** A slice starts with empty queues, so a slice of fewer holds understates the waits. */
export const HOLDS_PER_SLICE_MIN = 20;

const REQUEST_COUNT_MAX = 1_000_000;
const ROUNDS_DEFAULT = 5;
const SECONDS_DEFAULT = 4;
const WAIT_MS_MAX_DEFAULT = 5_000;
/** Limits how far a nearly saturated name lengthens a run. */
const IDLE_FRACTION_MIN = 0.05;

/** Lengthens the default slices for long or varying holds, a busy name or a low rate. Throws a {@link UsageError} for too large a run. */
export function effortOf(
  settings: WorkloadSettings,
  given: { readonly seconds: number | undefined; readonly rounds: number | undefined },
): WorkloadEffort {
  const { rate, p99Ms = 0 } = settings;
  const rounds = given.rounds ?? ROUNDS_DEFAULT;
  // The mean time for which the busiest name is held without a break.
  const busyMs =
    blockingHoldMsOf(settings) / Math.max(1 - utilizationOf(settings), IDLE_FRACTION_MIN);
  const secondsForQueues = (2 * HOLDS_PER_SLICE_MIN * busyMs) / 1000;
  const secondsForP99 = (2 * REQUEST_COUNT_MIN) / (rate * rounds);
  const seconds =
    given.seconds ?? Math.ceil(Math.max(SECONDS_DEFAULT, secondsForQueues, secondsForP99));
  const requestCount = Math.round(rate * seconds * rounds);
  if (requestCount > REQUEST_COUNT_MAX) {
    throw new UsageError(
      `--rate ${rate} × --seconds ${seconds} × --rounds ${rounds} is ${counted(requestCount, "request")}, ` +
        `but a backend gets at most ${counted(REQUEST_COUNT_MAX, "request")}; lower one of them`,
    );
  }
  const waitMsMax = Math.ceil(
    Math.max(WAIT_MS_MAX_DEFAULT, 2 * p99Ms, 10 * busyMs, 2 * holdMsMaxOf(settings)),
  );
  return { seconds, rounds, waitMsMax };
}
