/*
 * Every queued waiter rewrites the row about once a second, and every waiter reads it, so a long queue has a quadratic
 * cost. Only the first `maxQueued` processes therefore keep their entries. The others read the row until the queue has room.
 *
 * The row's rules do not enforce this limit. Waiters that join together can exceed it, and the surplus entries then
 * expire. Clients with a higher limit, or with none, can keep the queue full indefinitely.
 */
import type { Receipt } from "../batching/request-queue.ts";
import type { Acquire, Ledger } from "../rules.ts";

const SERVED_PER_EXTRA_ENTRY = 16;

/** Decides whether one waiter belongs in the row's queue. */
export class QueuePlace {
  readonly operation: Acquire;
  /** When the waiter's entry must be written again, on the monotonic clock. */
  refreshAtMs: number = Number.NEGATIVE_INFINITY;
  /** The write of the waiter's entry whose result the waiter has not yet seen. */
  write: Promise<Receipt> | undefined;
  /** True while a poll can take the lock, and after it has. Another write could then outlive the wait. */
  isPolling = false;
  /** How many processes were served while this one waited for the name. */
  servedCount: number;
  readonly #maxQueued: number;
  #previous: Ledger | undefined;

  constructor(operation: Acquire, maxQueued: number, servedCount = 0) {
    this.servedCount = servedCount;
    this.operation = operation;
    this.#maxQueued = maxQueued;
  }

  /** True if the waiter was last seen in the queue, and within its limit. */
  get keepsEntry(): boolean {
    return this.#previous?.waiters.has(this.operation.id) === true && this.mayWrite(this.#previous);
  }

  /** Counts the processes that have left the queue. While the holders stay the same, none of them was served. */
  observe(ledger: Ledger): void {
    const previous = this.#previous;
    this.#previous = ledger;
    if (previous === undefined || hasSameNewestHolder(previous, ledger)) return;
    const served = [...previous.waiters.values()].filter(({ id }) => !ledger.waiters.has(id));
    this.servedCount += new Set(served.map(({ until }) => until)).size;
  }

  isWriteDue(ledger: Ledger, nowMs: number): boolean {
    if (this.isPolling) return false;
    const isFresh = ledger.waiters.has(this.operation.id) && nowMs < this.refreshAtMs;
    return isFresh ? ledger.admits(this.operation) : this.mayWrite(ledger);
  }

  /** Whether the waiter could take the lock, join the queue or keep its position by writing to the row. */
  mayWrite(ledger: Ledger): boolean {
    const aheadCount = processesAhead(ledger, this.operation.id);
    const limit = this.#maxQueued + extraEntries(this.servedCount);
    return aheadCount < limit || wouldGrant(ledger, this.operation);
  }
}

/**
 * By how many entries a waiter may exceed `maxQueued`. The limit grows quickly at first, so that the waiter joins before
 * a process that has just released the lock, which polls more often. It then grows slowly, so that the queue of a large
 * fleet stays short, but without bound, so that the waiter joins even a queue that other clients keep full.
 */
function extraEntries(servedCount: number): number {
  return Math.floor(Math.max(Math.log2(1 + servedCount), servedCount / SERVED_PER_EXTRA_ENTRY));
}

/**
 * Counts the processes that are queued before a waiter, or all of them if it is not queued. A process refreshes its
 * readers and permits in one write, which gives their entries the same expiry.
 */
export function processesAhead({ waiters }: Ledger, id: string): number {
  const expiries = new Set<number>();
  for (const waiter of waiters.values()) {
    if (waiter.id === id) {
      expiries.delete(waiter.until);
      break;
    }
    expiries.add(waiter.until);
  }
  return expiries.size;
}

export function wouldGrant(ledger: Ledger, operation: Acquire): boolean {
  return ledger.holders.has(operation.id) || ledger.admits(operation);
}

function hasSameNewestHolder(one: Ledger, other: Ledger): boolean {
  const newestId = [...one.holders.keys()].at(-1);
  return newestId !== undefined && newestId === [...other.holders.keys()].at(-1);
}
