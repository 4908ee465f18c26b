import { setTimeout as sleep } from "node:timers/promises";
import type { RandomStream } from "@holdfast/command-line/random-stream";
import type { Bounds } from "./bounds.ts";
import type { ProcessFleet } from "./process-fleet.ts";

/** How long time limits are checked once the last fault has settled. */
const OBSERVE_MS = 6_000;
/** A worker that has not acquired a lock within this time is killed anyway. */
const KILL_MS_MAX = 1_000;
/** A margin after the deadline for granting a killed holder's lock again. */
const MARGIN_MS = 500;
/** A server's clock may run slow, which extends a TTL by up to this factor. */
const DRIFT_FACTOR = 1.01;

interface CalmOptions {
  readonly fleet: ProcessFleet;
  readonly bounds: Bounds;
  readonly random: RandomStream;
  readonly signal: AbortSignal;
}

/**
 * Runs the fault-free periods between fault periods. Every second period, starting with the first, kills a lock holder.
 * The kill is not recorded as a fault, so waiters must still acquire the lock within the time limit.
 */
export class CalmPeriods {
  readonly #options: CalmOptions;
  #count = 0;

  constructor(options: CalmOptions) {
    this.#options = options;
  }

  /** The full duration of the next period. */
  get nextMs(): number {
    const { check, ttlsMs } = this.#options.bounds;
    const observeMs = check.settleMs + OBSERVE_MS;
    if (this.#count % 2 === 1) return observeMs;
    const deadMs = check.deliveryMs + Math.max(...ttlsMs) * DRIFT_FACTOR;
    return observeMs + KILL_MS_MAX + deadMs + check.crashHandOffMs + MARGIN_MS;
  }

  /** Runs a period of `ms` milliseconds. A period shorter than {@link nextMs} does not kill a holder. */
  async run(ms: number): Promise<void> {
    const { fleet, bounds, random } = this.#options;
    const endMs = performance.now() + ms;
    const isFullLength = ms > this.nextMs - 1;
    const kills = isFullLength && this.#count % 2 === 0;
    this.#count += 1;
    fleet.setCalm(true);
    if (kills) {
      await this.#sleep(bounds.check.settleMs + OBSERVE_MS);
      await fleet.killHolder(random.integer(0, fleet.size - 1), KILL_MS_MAX);
    }
    await this.#sleep(Math.max(0, endMs - performance.now()));
    fleet.setCalm(false);
  }

  async #sleep(ms: number): Promise<void> {
    // An aborted run ends the sleep early without an error.
    await sleep(ms, undefined, { signal: this.#options.signal }).catch(() => undefined);
  }
}
