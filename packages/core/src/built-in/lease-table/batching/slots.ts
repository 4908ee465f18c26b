import type { RequestQueue } from "./request-queue.ts";

/** The permission to run one statement. */
export interface Slot {
  /** Lets another statement start beside this one before its timeout, without failing any request. */
  bypass(): void;
  /** Reports that the statement has timed out, so that another can start beside it. */
  markTimedOut(error: unknown): void;
  /** Reports that the statement has ended or, if `wasUsed` is false, that none was sent. */
  release(wasUsed: boolean): void;
}

/**
 * Limits the statements of all lanes: `countMax` may be within their timeout, and twice as many may be running. A queue
 * with a renewal gets the next free slot. Other queues wait in FIFO order, for as long as the server responds.
 */
export class Slots {
  readonly #countMax: number;
  readonly #waiting = new Map<RequestQueue, (slot: Slot) => void>();
  readonly #urgent = new Set<RequestQueue>();
  #timelyCount = 0;
  /** The number of running statements that have timed out or been bypassed. */
  #lateCount = 0;
  /** The number of statements that have ended in time. */
  #endedCount = 0;
  #lastTimeout: unknown;

  constructor(countMax: number) {
    this.#countMax = countMax;
  }

  /** Returns a slot if one is free. */
  take(): Slot | undefined {
    return this.#hasFreeSlot ? this.#newSlot() : undefined;
  }

  /** Waits for a slot. Call it only if `take` returned none. */
  waitFor(queue: RequestQueue): Promise<Slot> {
    return new Promise((resolve) => {
      this.#waiting.set(queue, resolve);
      this.review(queue);
    });
  }

  /** Call this after adding a request to a queue that may be waiting. */
  review(queue: RequestQueue): void {
    if (!this.#waiting.has(queue)) return;
    if (queue.isUrgent) this.#urgent.add(queue);
    if (this.#isStalled) queue.timeOut(this.#lastTimeout);
  }

  get #hasFreeSlot(): boolean {
    const runningCount = this.#timelyCount + this.#lateCount;
    return this.#timelyCount < this.#countMax && runningCount < 2 * this.#countMax;
  }

  /** True if late statements occupy every slot. */
  get #isStalled(): boolean {
    return this.#lateCount >= 2 * this.#countMax;
  }

  #newSlot(): Slot {
    const endedCountBefore = this.#endedCount;
    let isLate = false;
    let isReleased = false;
    this.#timelyCount += 1;
    const countAsLate = (): void => {
      if (isLate) return;
      isLate = true;
      this.#timelyCount -= 1;
      this.#lateCount += 1;
    };
    return {
      bypass: () => {
        if (isReleased) return;
        // Only statements that have timed out may stall the queues.
        if (this.#lateCount < this.#countMax) countAsLate();
        this.#admitNext();
      },
      markTimedOut: (error) => {
        countAsLate();
        this.#lastTimeout = error;
        // If other statements have ended meanwhile, only this row is slow.
        if (this.#endedCount === endedCountBefore || this.#isStalled) {
          for (const queue of this.#waiting.keys()) queue.timeOut(error);
        }
        this.#admitNext();
      },
      release: (wasUsed) => {
        isReleased = true;
        if (isLate) this.#lateCount -= 1;
        else this.#timelyCount -= 1;
        if (wasUsed && !isLate) this.#endedCount += 1;
        this.#admitNext();
      },
    };
  }

  #admitNext(): void {
    const [queue] = this.#urgent.size > 0 ? this.#urgent : this.#waiting.keys();
    if (queue === undefined || !this.#hasFreeSlot) return;
    this.#waiting.get(queue)?.(this.#newSlot());
    this.#waiting.delete(queue);
    this.#urgent.delete(queue);
  }
}
