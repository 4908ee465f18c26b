/*
 * Every queued waiter rewrites the row about once a second, and every waiter reads it, so a long queue has a quadratic
 * cost. Only the first `maxQueued` waiters therefore keep an entry. The others read the row until the queue has room.
 *
 * The row's rules do not enforce this limit. Waiters that join together can exceed it, and the surplus entries then
 * expire. Clients with a higher limit, or with none, can keep the queue full indefinitely.
 */
import type { Acquire, Ledger } from "./rules.ts";

/**
 * A waiter's limit grows by one each time this many queued waiters have been served. It therefore joins even a queue
 * that is always full, and it joins before newer waiters do.
 */
const SERVED_PER_EXTRA_ENTRY = 16;

/** Decides whether one waiter belongs in the row's queue. */
export class QueuePlace {
  readonly operation: Acquire;
  /** When the waiter's entry must be written again, on the monotonic clock. */
  refreshAtMs: number = Number.NEGATIVE_INFINITY;
  readonly #maxQueued: number;
  #servedCount = 0;
  #previous: Ledger | undefined;

  constructor(operation: Acquire, maxQueued: number) {
    this.operation = operation;
    this.#maxQueued = maxQueued;
  }

  /** Counts the waiters that have left the queue. While the holders stay the same, none of them was served. */
  observe(ledger: Ledger): void {
    const previous = this.#previous;
    this.#previous = ledger;
    if (previous === undefined || hasSameNewestHolder(previous, ledger)) return;
    for (const id of previous.waiters.keys()) if (!ledger.waiters.has(id)) this.#servedCount += 1;
  }

  isWriteDue(ledger: Ledger, nowMs: number): boolean {
    const isFresh = ledger.waiters.has(this.operation.id) && nowMs < this.refreshAtMs;
    return isFresh ? ledger.admits(this.operation) : this.mayWrite(ledger);
  }

  /** Whether the waiter could take the lock, join the queue or keep its position by writing to the row. */
  mayWrite(ledger: Ledger): boolean {
    const position = [...ledger.waiters.keys()].indexOf(this.operation.id);
    const aheadCount = position < 0 ? ledger.waiters.size : position;
    const limit = this.#maxQueued + Math.floor(this.#servedCount / SERVED_PER_EXTRA_ENTRY);
    return aheadCount < limit || wouldGrant(ledger, this.operation);
  }
}

export function wouldGrant(ledger: Ledger, operation: Acquire): boolean {
  return ledger.holders.has(operation.id) || ledger.admits(operation);
}

function hasSameNewestHolder(one: Ledger, other: Ledger): boolean {
  const newestId = [...one.holders.keys()].at(-1);
  return newestId !== undefined && newestId === [...other.holders.keys()].at(-1);
}
