import { LockError } from "@holdfast/core";
import type { ReleaseOutcome, ReleaseRequest } from "@holdfast/core/provider";
import type { Caller } from "../driver/caller.ts";
import { reasonOf } from "../protocol/classify-error.ts";
import type { Keyspace } from "../protocol/keyspace.ts";
import type { Attempts } from "./attempts.ts";
import type { Lease } from "./lease.ts";
import type { Leases } from "./leases.ts";
import { type Removal, removeHolder } from "./remove-holder.ts";

/** The provider components that releasing depends on. */
export interface ReleasesTarget {
  readonly caller: Caller;
  readonly keyspace: Keyspace;
  readonly leases: Leases;
  readonly attempts: Attempts;
}

/** Releases locks and cleans up after acquire requests with an unknown outcome. */
export class Releases {
  readonly #target: ReleasesTarget;

  constructor(target: ReleasesTarget) {
    this.#target = target;
  }

  async release(request: ReleaseRequest): Promise<ReleaseOutcome> {
    const { leases, attempts } = this.#target;
    const { name, holderId, inDoubt } = request;
    const claim = leases.claimOf(holderId);
    if (claim !== undefined) {
      // The deletion that follows must not be reported as a loss.
      claim.isHeld = false;
      claim.stopWatching?.();
    }
    try {
      const outcome = await (inDoubt
        ? this.#releaseInDoubt(request)
        : removeHolder({ name, holderId, claim }, this.#target));
      leases.detach(holderId);
      attempts.forget(holderId);
      return outcome;
    } catch (error) {
      if (!LockError.is(error)) throw error;
      // Core repeats this as a first release, so no keepalive may delete the key before it.
      if (!inDoubt && error.outcome === "not-applied" && reasonOf(error) !== "CLOSED") throw error;
      // Mark the claim as expired, so that the next keepalive of its lease retries the deletion.
      if (claim !== undefined) claim.validUntilMs = 0;
      if (reasonOf(error) !== "CLOSED") return "unknown";
      throw new LockError("PROVIDER_CLOSED", error.message, { lockName: name, cause: error.cause });
    }
  }

  /**
   * Releases a holder whose acquire has an unknown outcome. If the acquire's response arrives, a plain
   * deletion is enough. Otherwise a tombstone blocks the delayed request. The tombstone uses that
   * request's lease, or an expiring lease if another process sent the request.
   */
  async #releaseInDoubt({ name, holderId, ttlMs }: ReleaseRequest): Promise<ReleaseOutcome> {
    const { attempts, leases } = this.#target;
    attempts.refuse(holderId);
    const attempt = attempts.of(holderId);
    const isAnswered = (await attempt?.isAnswered) ?? attempts.isAnswered(holderId);
    const removal = { name, holderId, claim: leases.claimOf(holderId) };
    if (isAnswered) return await removeHolder(removal, this.#target);
    const tombstoneLease = attempt?.lease ?? (await leases.forTombstone(ttlMs));
    const outcome = await this.#removeWithTombstone({ ...removal, tombstoneLease });
    attempts.forget(holderId);
    if (attempt !== undefined) leases.retire(tombstoneLease);
    return outcome;
  }

  async #removeWithTombstone(
    removal: Removal & { readonly tombstoneLease: Lease },
  ): Promise<ReleaseOutcome> {
    const { tombstoneLease } = removal;
    // No tombstone is needed after the lease has ended: its keys are gone, and a delayed acquire would fail.
    if (tombstoneLease.hasEnded) return "absent";
    try {
      return await removeHolder(removal, this.#target);
    } catch (error) {
      if (reasonOf(error) !== "LEASE") throw error;
      this.#target.leases.ended(tombstoneLease, "its lease has ended on the server");
      return "absent";
    }
  }
}
