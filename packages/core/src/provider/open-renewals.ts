import type { RenewOutcome } from "./provider.ts";

/**
 * The renewals of one lock that may still reach the backend. A renewal sets the expiry unconditionally, so a late one
 * would undo an extension to a longer TTL.
 */
export class OpenRenewals {
  #pendingCount = 0;
  #pendingTtlMs: number = Number.POSITIVE_INFINITY;
  /** The shortest TTL of a renewal that ended with an unknown outcome. Infinite if there was none. */
  unknownTtlMs: number = Number.POSITIVE_INFINITY;
  /** The TTL of the most recent renewal. */
  latestTtlMs = 0;

  get isPending(): boolean {
    return this.#pendingCount > 0;
  }

  /** No late renewal can set a TTL below this value. */
  get shortestTtlMs(): number {
    return Math.min(this.#pendingTtlMs, this.unknownTtlMs);
  }

  begin(ttlMs: number): void {
    this.#pendingCount += 1;
    this.#pendingTtlMs = Math.min(this.#pendingTtlMs, ttlMs);
    this.latestTtlMs = ttlMs;
  }

  end(ttlMs: number, outcome: RenewOutcome | undefined): void {
    this.#pendingCount -= 1;
    if (this.#pendingCount === 0) this.#pendingTtlMs = Number.POSITIVE_INFINITY;
    if (outcome?.status === "lost") return;
    if (outcome?.status !== "renewed" || outcome.mayRepeat) {
      this.unknownTtlMs = Math.min(this.unknownTtlMs, ttlMs);
    }
  }
}
