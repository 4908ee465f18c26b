/**
 * The time for which a caller relied on a lock: from its grant until the caller left, the lease reported a loss, or its
 * validity ended. The times are on the clock of `process.hrtime`.
 */
export interface Stay {
  readonly name: string;
  /** Identifies the call in messages. */
  readonly by: string;
  readonly isShared: boolean;
  /** The fencing token in decimal digits. Empty if the backend has none. */
  readonly token: string;
  readonly fromMs: number;
  readonly untilMs: number;
}

/** Checks exclusion (G-01) and the order of tokens (G-04). Stays may be added in any order. */
export class Stays {
  readonly violations: string[] = [];
  readonly #ofName = new Map<string, readonly Stay[]>();

  /** Returns false if the lease had expired before its caller saw it. */
  add(stay: Stay): boolean {
    if (stay.untilMs <= stay.fromMs) return false;
    const others = this.#ofName.get(stay.name) ?? [];
    for (const other of others) {
      if (other.fromMs < stay.fromMs) this.#compare(other, stay);
      else this.#compare(stay, other);
    }
    this.#ofName.set(stay.name, [...others, stay]);
    return true;
  }

  #compare(earlier: Stay, later: Stay): void {
    if (earlier.isShared && later.isShared) return;
    const grant = `${later.by} got ${later.name} with token ${later.token}`;
    const holder = `${earlier.by} with token ${earlier.token}`;
    if (later.fromMs < earlier.untilMs) {
      const overlapMs = Math.ceil(earlier.untilMs - later.fromMs);
      this.violations.push(
        `exclusion: ${grant}, while ${holder} held it for another ${overlapMs} ms`,
      );
    } else if (later.token !== "" && BigInt(later.token) <= BigInt(earlier.token)) {
      this.violations.push(`fencing: ${grant}, after ${holder}`);
    }
  }
}
