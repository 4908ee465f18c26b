import type { Claim } from "../../../provider/provider.ts";
import type { Clock, Timer } from "../../../time/clock.ts";

/** How often to check whether the connection is still needed. A lease can expire without a release. */
const CHECK_INTERVAL_MS = 500;

interface BorrowedConnection {
  hasWaiters(): boolean;
  returnToPool(): void;
}

/** Keeps a borrowed connection while locks are held or awaited, so that an exhausted pool cannot block renewals. */
export class Reservation {
  readonly #clock: Clock;
  readonly #connection: BorrowedConnection;
  readonly #expiriesMs = new Map<string, number>();
  #timer: Timer | undefined;

  constructor(clock: Clock, connection: BorrowedConnection) {
    this.#clock = clock;
    this.#connection = connection;
  }

  keepFor({ holderId, ttlMs, isOwned }: Claim): void {
    // An owned lock has no background renewals.
    if (isOwned) return;
    const expiryMs = this.#clock.monotonicMs() + ttlMs;
    this.#expiriesMs.set(holderId, Math.max(expiryMs, this.#expiriesMs.get(holderId) ?? 0));
  }

  forget({ holderId }: Claim): void {
    this.#expiriesMs.delete(holderId);
  }

  /** Returns the connection now if it is not needed, and otherwise checks again later. */
  check(): void {
    if (this.#expiriesMs.size === 0 && !this.#connection.hasWaiters()) {
      this.#connection.returnToPool();
      return;
    }
    this.#timer ??= this.#clock.setTimer(CHECK_INTERVAL_MS, () => this.#expire(), { ref: false });
  }

  close(): void {
    this.#timer?.cancel();
  }

  #expire(): void {
    this.#timer = undefined;
    const nowMs = this.#clock.monotonicMs();
    for (const [holderId, expiryMs] of this.#expiriesMs) {
      if (expiryMs <= nowMs) this.#expiriesMs.delete(holderId);
    }
    this.check();
  }
}
