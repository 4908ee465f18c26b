import type { Clock } from "@holdfast/core";
import type { Lease } from "./lease.ts";

/** An acquire request that has been sent. */
export interface Attempt {
  readonly lease: Lease;
  /** Resolves with true if the outcome is known, or false if the request may still take effect. */
  readonly isAnswered: Promise<boolean>;
}

/** Matches core's default limit on requests with an unknown outcome. */
const KEPT_COUNT_MAX = 10_000;
/** Covers the longest configurable timeout of a request. */
const KEPT_MS = 60_000;

/**
 * Tracks this process's acquire requests: which may still reach the server, and which must not be sent
 * because core has already released them.
 */
export class Attempts {
  readonly #clock: Clock;
  readonly #open = new Map<string, Attempt>();
  /** These maps go from holder ID to the time at which the entry expires. */
  readonly #answered = new Map<string, number>();
  readonly #refused = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Total number of tracked entries. */
  get size(): number {
    return this.#open.size + this.#answered.size + this.#refused.size;
  }

  /** True if the server responded to this holder's last request, so no request can arrive late. */
  isAnswered(holderId: string): boolean {
    return this.#answered.has(holderId);
  }

  of(holderId: string): Attempt | undefined {
    return this.#open.get(holderId);
  }

  /** Tracks a request until its response arrives. An unanswered request stays tracked until it is released. */
  track(holderId: string, lease: Lease, answer: Promise<unknown>): void {
    const isAnswered = answer.then(
      () => true,
      (error: { readonly outcome?: unknown }) => error.outcome === "not-applied",
    );
    this.#open.set(holderId, { lease, isAnswered });
    forgetOldest(this.#open, () => false);
    this.#answered.delete(holderId);
    void isAnswered.then((isKnown) => {
      if (isKnown) this.settle(holderId);
    });
  }

  /** Records that the holder's last request has been answered, so that its cleanup needs no tombstone. */
  settle(holderId: string): void {
    this.#open.delete(holderId);
    this.#remember(this.#answered, holderId);
  }

  /** Drops a holder that has no key on the server and no request in flight. */
  forget(holderId: string): void {
    this.#open.delete(holderId);
    this.#answered.delete(holderId);
  }

  /** Prevents any further request from being sent for this holder. */
  refuse(holderId: string): void {
    this.#remember(this.#refused, holderId);
  }

  isRefused(holderId: string): boolean {
    return this.#refused.has(holderId);
  }

  #remember(kept: Map<string, number>, holderId: string): void {
    const nowMs = this.#clock.monotonicMs();
    kept.delete(holderId);
    kept.set(holderId, nowMs + KEPT_MS);
    forgetOldest(kept, (untilMs) => untilMs <= nowMs);
  }
}

/** Evicts entries in insertion order while they are expired or the map exceeds its limit. */
function forgetOldest<Kept>(kept: Map<string, Kept>, isOver: (entry: Kept) => boolean): void {
  for (const [holderId, entry] of kept) {
    if (kept.size <= KEPT_COUNT_MAX && !isOver(entry)) return;
    kept.delete(holderId);
  }
}
