import { LockError } from "../../api/lock-error.ts";
import { isTransient } from "../../engine/waiting/repeats.ts";
import type { LockProvider } from "../../provider/provider.ts";

/**
 * Checks the backends that an acquire reaches only after the old one: the new backend and the switch store.
 *
 * An acquire holds the old backend's lock while it fails on them. Other processes would take that lock for a holder,
 * and so for the end of the outage.
 */
export class Reachability {
  /** True after a transient fault, until {@link check} succeeds. */
  isInDoubt = false;
  readonly #providers: readonly LockProvider[];
  #pending: Promise<LockError | undefined> | undefined;

  constructor(providers: readonly LockProvider[]) {
    this.#providers = providers;
  }

  /** Rejects if a backend is unavailable. Concurrent calls share one request per backend. */
  async check(lockName: string): Promise<void> {
    this.#pending ??= this.#findFault();
    const fault = await this.#pending;
    if (fault === undefined) return;
    const { code, message, cause, votes } = fault;
    throw new LockError(code, message, { lockName, cause, votes, outcome: "not-applied" });
  }

  /** A permanent error is a response, and concerns locks only if an acquire receives it too. */
  async #findFault(): Promise<LockError | undefined> {
    const results = await Promise.allSettled(this.#providers.map(async (side) => side.ping?.()));
    const fault = results
      .map((result): unknown => result.status === "rejected" && result.reason)
      .find((reason): reason is LockError => LockError.is(reason) && isTransient(reason));
    this.isInDoubt = fault !== undefined;
    this.#pending = undefined;
    return fault;
  }
}
