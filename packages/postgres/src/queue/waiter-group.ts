import type { Clock } from "@holdfast/core";
import type { HeldLock } from "../locks/held-lock.ts";
import { Parking } from "./parking.ts";
import type { Wait } from "./wait.ts";

/** The requests that wait on one session: a single writer or semaphore request, or any number of readers. */
export class WaiterGroup {
  readonly lock: HeldLock;
  /** The TTL class, which sets the session's timeouts. */
  readonly classMs: number;
  /** Cancels the blocking statement. Undefined after the wait has ended. */
  cancel: (() => void) | undefined;
  readonly parking: Parking;
  readonly #waits: Set<Wait>;

  constructor(first: Wait, cancel: () => void, clock: Clock) {
    this.lock = first.lock;
    this.classMs = first.classMs;
    this.cancel = cancel;
    this.parking = new Parking(first.lock, clock);
    this.#waits = new Set([first]);
  }

  get waits(): readonly Wait[] {
    return [...this.#waits];
  }

  /** Whether more readers may join the group. */
  get isOpen(): boolean {
    return this.lock.isReader && this.cancel !== undefined && !this.isOver;
  }

  /** Whether the group has a long statement in the server's queue, or is about to send one. */
  get isQueued(): boolean {
    return this.cancel !== undefined && !this.parking.isParked;
  }

  /** Whether every request in the group has settled. */
  get isOver(): boolean {
    return this.waits.every(({ isOver }) => isOver);
  }

  /** Adds a compatible reader, which then needs no session of its own. Returns whether it was added. */
  take(wait: Wait): boolean {
    const { lock, classMs, isTried } = wait;
    const isSame = lock.key === this.lock.key && lock.isReader;
    if (!this.isOpen || !isSame || isTried || classMs > this.classMs) return false;
    this.#waits.add(wait);
    return true;
  }

  /** Removes a request. Returns false for the last request, which must cancel the statement instead. */
  drop(wait: Wait): boolean {
    return this.#waits.size > 1 && this.#waits.delete(wait);
  }
}
