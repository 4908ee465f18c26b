import type { RandomStream } from "@holdfast/command-line/random-stream";
import type { Clock, Timer } from "@holdfast/core";
import { NS_PER_MS, nsOf } from "./nanoseconds.ts";
import type { Scheduled, Scheduler } from "./scheduler.ts";

/** The deviations of one host's clocks from real time. */
export interface ClockTraits {
  /** The number of milliseconds that the clocks count per real millisecond. */
  readonly rate: number;
  readonly monotonicOriginMs: number;
  readonly bootOriginMs: number;
  readonly wallOriginMs: number;
}

export interface ClockHost {
  /** Runs a task as soon as the host is running. */
  receive(kind: "timer", task: () => void): void;
}

/** A timer can fire this much early, because Node.js compares whole milliseconds. */
const EARLY_MS_MAX = 1;
const LATE_MS_MAX = 1;
/** Timers are occasionally late even on an idle event loop. */
const VERY_LATE_CHANCE = 0.02;
const VERY_LATE_MS_MAX = 3.9;

interface Pending {
  readonly delayMs: number;
  /** On the monotonic clock. */
  readonly targetMs: number;
  readonly callback: () => void;
  scheduled: Scheduled;
}

/**
 * The clocks and timers of one simulated host. All clocks share one slightly wrong rate. The monotonic clock stops
 * during a suspend, the boot clock does not, and the wall clock can jump.
 */
export class HostClock implements Clock {
  readonly traits: ClockTraits;
  /** An additional delay for every timer. */
  lateMs = 0;
  readonly #scheduler: Scheduler;
  readonly #host: ClockHost;
  readonly #random: RandomStream;
  readonly #pending = new Set<Pending>();
  #suspendedNs = 0;
  #suspendedSinceNs: number | undefined;
  #wallJumpMs = 0;
  /** How far synchronous code has run ahead of the scheduler. */
  #aheadNs = 0;

  constructor(
    traits: ClockTraits,
    parts: {
      readonly scheduler: Scheduler;
      readonly host: ClockHost;
      readonly random: RandomStream;
    },
  ) {
    this.traits = traits;
    this.#scheduler = parts.scheduler;
    this.#host = parts.host;
    this.#random = parts.random;
  }

  /** Real time, as seen by the code that is running on this host. */
  get nowNs(): number {
    return this.#scheduler.nowNs + this.#aheadNs;
  }

  /**
   * The number of timers that have neither fired nor been cancelled. It omits timers without a delay, because they stand
   * for `setImmediate`, which keeps no process waiting.
   */
  get pendingTimers(): number {
    return [...this.#pending].filter(({ delayMs }) => delayMs > 0).length;
  }

  monotonicMs(): number {
    const asleepNs = this.#suspendedSinceNs === undefined ? 0 : this.nowNs - this.#suspendedSinceNs;
    const awakeNs = this.nowNs - this.#suspendedNs - asleepNs;
    return this.traits.monotonicOriginMs + (awakeNs * this.traits.rate) / NS_PER_MS;
  }

  wallMs(): number {
    const { wallOriginMs, rate } = this.traits;
    return wallOriginMs + this.#wallJumpMs + (this.nowNs * rate) / NS_PER_MS;
  }

  /** Exact, unlike the real uptime, which has a resolution of 10 ms. */
  bootMs(): number {
    return this.traits.bootOriginMs + (this.nowNs * this.traits.rate) / NS_PER_MS;
  }

  setTimer(delayMs: number, callback: () => void): Timer {
    const lateMs = this.#latenessMs() + this.lateMs;
    const targetMs = this.monotonicMs() + Math.max(1, delayMs) + lateMs;
    const pending = { delayMs, targetMs, callback } as Pending;
    pending.scheduled = this.#schedule(pending);
    this.#pending.add(pending);
    return {
      cancel: () => {
        pending.scheduled.isCancelled = true;
        this.#pending.delete(pending);
      },
    };
  }

  /** Advances this host's time without advancing the scheduler, as synchronous work does. */
  runAhead(durationNs: number): void {
    this.#aheadNs += durationNs;
  }

  /** Ends the running task, and returns how far it ran ahead of the scheduler. */
  catchUp(): number {
    const aheadNs = this.#aheadNs;
    this.#aheadNs = 0;
    return aheadNs;
  }

  /** Stops the monotonic clock and the timers. */
  suspend(): void {
    if (this.#suspendedSinceNs !== undefined) return;
    this.#suspendedSinceNs = this.#scheduler.nowNs;
    for (const { scheduled } of this.#pending) scheduled.isCancelled = true;
  }

  resume(): void {
    if (this.#suspendedSinceNs === undefined) return;
    this.#suspendedNs += this.#scheduler.nowNs - this.#suspendedSinceNs;
    this.#suspendedSinceNs = undefined;
    for (const pending of this.#pending) pending.scheduled = this.#schedule(pending);
  }

  jumpWall(byMs: number): void {
    this.#wallJumpMs += byMs;
  }

  /** Cancels all timers, as a crash does. */
  clear(): void {
    for (const pending of this.#pending) pending.scheduled.isCancelled = true;
    this.#pending.clear();
  }

  #latenessMs(): number {
    if (this.#random.chance(VERY_LATE_CHANCE)) return this.#random.between(0, VERY_LATE_MS_MAX);
    return this.#random.between(-EARLY_MS_MAX, LATE_MS_MAX);
  }

  #schedule(pending: Pending): Scheduled {
    const delayMs = Math.max(0, pending.targetMs - this.monotonicMs());
    return this.#scheduler.at(this.nowNs + nsOf(delayMs / this.traits.rate) + 1, () => {
      this.#host.receive("timer", () => {
        if (this.#pending.delete(pending)) pending.callback();
      });
    });
  }
}
