import { HeldLease } from "../lease/held-lease.ts";
import type { CoreLease } from "../lease/unwrap.ts";
import { onAbort } from "../waiting/on-abort.ts";

/** Renews the leases with `renew: false` of an incomplete set, so that the caller receives them with their full TTL. */
export class UnrenewedLeases {
  readonly #leases: HeldLease[] = [];

  /** Ignores a nested lease, whose deadline belongs to the outer call. A release ends the renewal. */
  add(lease: CoreLease | undefined): void {
    if (!(lease instanceof HeldLease) || lease.holding.renewable) return;
    lease.renewForSet(true);
    this.#leases.push(lease);
  }

  /** Renews every lease once, or stops waiting when `signal` aborts. After a failure, the previous deadline applies. */
  async refresh(signal: AbortSignal | undefined): Promise<void> {
    if (signal?.aborted) return;
    let unsubscribe: (() => void) | undefined;
    await new Promise((resolve) => {
      unsubscribe = signal && onAbort(signal, () => resolve(undefined));
      void Promise.allSettled(this.#leases.map((lease) => lease.renew())).then(resolve);
    });
    unsubscribe?.();
  }

  get isEmpty(): boolean {
    return this.#leases.length === 0;
  }

  stop(): void {
    for (const lease of this.#leases) lease.renewForSet(false);
  }
}
