import type { LockHolder, Share } from "../../provider/provider.ts";

interface Permit {
  readonly units: number;
  readonly grantedAtMs: number;
  readonly description: string | undefined;
  expiresAtMs: number;
}

/** The holders of one shared lock, each with its own expiry on the monotonic clock. */
export class SharedHolders {
  readonly #permits = new Map<string, Permit>();
  #units = 0;
  #nextExpiryMs = Number.POSITIVE_INFINITY;

  get size(): number {
    return this.#permits.size;
  }

  get holderIds(): readonly string[] {
    return [...this.#permits.keys()];
  }

  /** A lower bound: no holder expires before this time. */
  get nextExpiryMs(): number {
    return this.#nextExpiryMs;
  }

  get lastExpiryMs(): number {
    let lastMs = Number.NEGATIVE_INFINITY;
    for (const { expiresAtMs } of this.#permits.values()) lastMs = Math.max(lastMs, expiresAtMs);
    return lastMs;
  }

  has(holderId: string, nowMs: number): boolean {
    return (this.#permits.get(holderId)?.expiresAtMs ?? nowMs) > nowMs;
  }

  /** The number of units held. The holders are scanned only when one of them may have expired. */
  units(nowMs: number): number {
    if (nowMs < this.#nextExpiryMs) return this.#units;
    this.#nextExpiryMs = Number.POSITIVE_INFINITY;
    for (const [holderId, { expiresAtMs }] of this.#permits) {
      if (expiresAtMs <= nowMs) this.delete(holderId);
      else this.#nextExpiryMs = Math.min(this.#nextExpiryMs, expiresAtMs);
    }
    return this.#units;
  }

  hasCapacity({ atMost, units }: Share, nowMs: number): boolean {
    return this.units(nowMs) + units <= atMost;
  }

  /** Describes the unexpired holders. `wallMs` is the wall-clock time at `nowMs`. */
  describe(nowMs: number, wallMs: number): readonly LockHolder[] {
    return [...this.#permits.values()]
      .filter(({ expiresAtMs }) => expiresAtMs > nowMs)
      .map(({ units, grantedAtMs, expiresAtMs, description }) => ({
        units,
        sinceMs: wallMs - (nowMs - grantedAtMs),
        remainingMs: expiresAtMs - nowMs,
        ...(description !== undefined && { description }),
      }));
  }

  add(holderId: string, permit: Permit): void {
    const { units, expiresAtMs } = permit;
    this.delete(holderId);
    this.#permits.set(holderId, permit);
    this.#units += units;
    this.#nextExpiryMs = Math.min(this.#nextExpiryMs, expiresAtMs);
  }

  setExpiry(holderId: string, expiresAtMs: number): void {
    const permit = this.#permits.get(holderId);
    if (permit === undefined) return;
    permit.expiresAtMs = expiresAtMs;
    this.#nextExpiryMs = Math.min(this.#nextExpiryMs, expiresAtMs);
  }

  delete(holderId: string): void {
    this.#units -= this.#permits.get(holderId)?.units ?? 0;
    this.#permits.delete(holderId);
  }
}
