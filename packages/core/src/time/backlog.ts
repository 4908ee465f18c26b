import { withoutAsyncContext } from "./async-context.ts";
import type { Clock, Timer } from "./clock.ts";
import { eventLoopTurn } from "./event-loop.ts";
import type { Outage } from "./outage.ts";
import { OUTAGE_TIMING } from "./timeouts.ts";

/** The limit on retries in flight. Many more would use up each other's timeouts, and delay the renewal of leases. */
const SLOT_COUNT = 128;
/** While the backlog drains, an operation that is due keeps its position for at least this much longer. */
const EXTENSION_MS_MIN = 5_000;
/** The last retry of a call is due this long before its `waitMs` ends, which leaves time for a round and a response. */
export const LAST_RETRY_MS: number = OUTAGE_TIMING.roundMs + 250;

/**
 * Limits the retries of all operations that an outage or a restart guard has delayed.
 *
 * A retry needs a slot. A response passes that slot to the next operation at once, so the backlog drains as fast as the
 * backend serves it. After a fault, the slot stays unused until the next round, so the other operations sleep.
 */
export class RetryBacklog {
  readonly clock: Clock;
  readonly outage: Outage;
  /** True if the last retry that had a slot received a response while operations were queued. */
  isDraining = false;
  /** Each callback starts a retry, oldest first. */
  readonly #queue = new Set<() => void>();
  /** A new iterator would have to skip every entry that was deleted. This one never reaches the end. */
  readonly #oldest = this.#queue.values();
  #inFlightCount = 0;
  /** The slots that stay unused until `#roundAtMs`. */
  #failedCount = 0;
  #roundAtMs = 0;
  /** Runs only while operations are queued. */
  #roundTimer: Timer | undefined;
  #isPaused = false;

  constructor(clock: Clock, outage: Outage) {
    this.clock = clock;
    this.outage = outage;
  }

  /** Calls `start` with a slot, synchronously if one is free. */
  request(start: () => void): void {
    this.#queue.add(start);
    this.#serve();
  }

  withdraw(start: () => void): void {
    if (this.#queue.delete(start)) this.#serve();
  }

  /** A response also frees the slots of failed retries, so that a failing shard does not delay the other shards. */
  free(hasResponse: boolean): void {
    const nowMs = this.clock.monotonicMs();
    this.#inFlightCount -= 1;
    this.isDraining = hasResponse && this.#queue.size > 0;
    if (hasResponse || nowMs >= this.#roundAtMs) this.#failedCount = 0;
    if (!hasResponse) this.#failedCount += 1;
    if (this.#failedCount === 1) this.#roundAtMs = nowMs + this.outage.untilRoundMs(1);
    this.#serve();
  }

  #serve(): void {
    const untilRoundMs = this.#roundAtMs - this.clock.monotonicMs();
    if (untilRoundMs <= 0) this.#failedCount = 0;
    while (this.#queue.size > 0 && this.#inFlightCount + this.#failedCount < SLOT_COUNT) {
      if (this.#pauseForEventLoop()) break;
      const start = this.#oldest.next().value as () => void;
      this.#queue.delete(start);
      this.#inFlightCount += 1;
      start();
    }
    if (this.#queue.size === 0) {
      this.#roundTimer?.cancel();
      this.#roundTimer = undefined;
    } else if (this.#failedCount > 0) {
      const roundAtMs = this.#roundAtMs;
      const onRound = (): void => {
        this.#roundTimer = undefined;
        // A timer can fire slightly early, or after another retry has started this round.
        if (this.#roundAtMs === roundAtMs) this.#failedCount = 0;
        this.#serve();
      };
      this.#roundTimer ??= withoutAsyncContext(() =>
        this.clock.setTimer(untilRoundMs, onRound, { ref: false }),
      );
    }
  }

  /** A synchronous provider would otherwise drain the whole backlog before any timer runs. */
  #pauseForEventLoop(): boolean {
    if (this.#isPaused || !this.isDraining) return this.#isPaused;
    const turn = eventLoopTurn(this.clock);
    this.#isPaused = turn !== undefined;
    void turn?.then(() => {
      this.#isPaused = false;
      this.#serve();
    });
    return this.#isPaused;
  }
}

/** One operation's use of a {@link RetryBacklog}. Create it at the first fault, and discard it after a response. */
export class BacklogPlace {
  readonly #backlog: RetryBacklog;
  readonly #firstFaultAtMs: number;
  #hasSlot = false;
  #timer: Timer | undefined;
  /** Defined while the operation is queued. */
  #resolve: (() => void) | undefined;
  #isHurried = false;

  constructor(backlog: RetryBacklog) {
    this.#backlog = backlog;
    this.#firstFaultAtMs = backlog.clock.monotonicMs();
  }

  /**
   * Resolves when the retry may be sent, or returns undefined if it may be sent now. Call {@link endRetry} afterwards.
   *
   * A retry that is due, such as the last before a call fails, needs no slot unless the backlog is draining. These
   * retries are as far apart as their calls were, and no call fails because of the faults of other calls.
   */
  wait(dueMs: number): Promise<void> | undefined {
    const backlog = this.#backlog;
    const isPrompt = backlog.clock.monotonicMs() - this.#firstFaultAtMs < OUTAGE_TIMING.promptMs;
    if ((isPrompt && !backlog.outage.isLasting) || dueMs <= 0) return undefined;
    backlog.request(this.#onSlot);
    if (this.#hasSlot) return undefined;
    this.#isHurried = false;
    this.#wakeAfter(dueMs);
    return new Promise((resolve) => {
      this.#resolve = resolve;
    });
  }

  /** Ends the wait at the next round, with or without a slot. */
  hurry(): void {
    if (this.#resolve === undefined || this.#isHurried) return;
    this.#isHurried = true;
    this.#wakeAfter(0);
  }

  /** Ends the wait now. */
  wake(): void {
    this.#timer?.cancel();
    this.#backlog.withdraw(this.#onSlot);
    this.#resolve?.();
    this.#resolve = undefined;
  }

  endRetry(hasResponse: boolean): void {
    if (!this.#hasSlot) return;
    this.#hasSlot = false;
    this.#backlog.free(hasResponse);
  }

  readonly #onSlot = (): void => {
    this.#hasSlot = true;
    this.wake();
  };

  #wakeAfter(delayMs: number): void {
    const { clock, outage } = this.#backlog;
    const onDue = (): void => {
      if (this.#isHurried || !this.#backlog.isDraining) this.wake();
      else this.#wakeAfter(Math.max(delayMs, EXTENSION_MS_MIN));
    };
    this.#timer?.cancel();
    this.#timer = withoutAsyncContext(() => clock.setTimer(outage.untilRoundMs(delayMs), onDue));
  }
}
