import { LockError } from "../../api/lock-error.ts";
import { isTransient } from "../../engine/waiting/repeats.ts";
import type { AcquireRequest, LockProvider } from "../../provider/provider.ts";

type ProvidersOf = (request: AcquireRequest) => readonly LockProvider[];

/**
 * Checks the backends that an acquire reaches only after the old one: the new backend and, while the acquire still
 * reads it, the switch store.
 *
 * An acquire holds the old backend's lock while it fails on them. Other processes would take that lock for a holder,
 * and so for the end of the outage.
 */
export class Reachability {
  /** True after a transient fault, until {@link check} succeeds. */
  isInDoubt = false;
  readonly #providersOf: ProvidersOf;
  #pending: Promise<LockError | undefined> | undefined;

  constructor(providersOf: ProvidersOf) {
    this.#providersOf = providersOf;
  }

  /** Rejects if a backend is unavailable. Concurrent calls share one request per backend. */
  async check(request: AcquireRequest): Promise<void> {
    this.#pending ??= this.#findFault(this.#providersOf(request));
    const fault = await this.#pending;
    if (fault === undefined) return;
    const { code, message, cause, votes } = fault;
    const lockName = request.name;
    throw new LockError(code, message, { lockName, cause, votes, outcome: "not-applied" });
  }

  /** A permanent error is a response, and concerns locks only if an acquire receives it too. */
  async #findFault(providers: readonly LockProvider[]): Promise<LockError | undefined> {
    const results = await Promise.allSettled(providers.map(async (side) => side.ping?.()));
    const fault = results
      .map((result): unknown => result.status === "rejected" && result.reason)
      .find((reason): reason is LockError => LockError.is(reason) && isTransient(reason));
    this.isInDoubt = fault !== undefined;
    this.#pending = undefined;
    return fault;
  }
}
