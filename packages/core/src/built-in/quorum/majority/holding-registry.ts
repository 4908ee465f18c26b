import type { AcquireRequest, ReleaseRequest, RenewRequest } from "../../../provider/provider.ts";
import { ChurnMap } from "../../../support/churn-map.ts";
import type { Elapsed } from "../../../time/elapsed.ts";
import type { QuorumMember } from "../members/quorum-member.ts";
import { QuorumHolding } from "./quorum-holding.ts";

/** A quorum's holdings by holder ID. A holding that is never released can be evicted two TTLs after its last use. */
export class QuorumHoldings {
  readonly #members: readonly QuorumMember[];
  readonly #elapsed: Elapsed;
  readonly #holdings = new ChurnMap<string, QuorumHolding>();
  #youngest: QuorumHolding | undefined;

  constructor(members: readonly QuorumMember[], elapsed: Elapsed) {
    this.#members = members;
    this.#elapsed = elapsed;
  }

  get(holderId: string): QuorumHolding | undefined {
    return this.#holdings.get(holderId);
  }

  /** A provider must tolerate a duplicate of an acquire request, so a known holder ID keeps its holding. */
  forAttempt(request: AcquireRequest): QuorumHolding {
    const holding = this.get(request.holderId) ?? new QuorumHolding(request, this.#members);
    return this.keep(holding, request.ttlMs);
  }

  /** Adopts the lock if its holder ID is unknown. */
  forLease(request: RenewRequest | ReleaseRequest): QuorumHolding {
    const holding = this.get(request.holderId) ?? QuorumHolding.adopt(request, this.#members);
    return this.keep(holding, request.ttlMs);
  }

  delete(holderId: string): void {
    if (this.#youngest?.holderId === holderId) this.#youngest = undefined;
    this.#holdings.delete(holderId);
  }

  /** Stores a holding as the newest entry and evicts the oldest entries that have expired. */
  keep(holding: QuorumHolding, ttlMs: number): QuorumHolding {
    const nowMs = this.#elapsed.nowMs();
    holding.endsAtMs = nowMs + 2 * ttlMs;
    if (holding === this.#youngest) return holding;
    this.#youngest = holding;
    this.#holdings.delete(holding.holderId);
    this.#holdings.set(holding.holderId, holding);
    for (const { holderId, endsAtMs } of this.#holdings.values()) {
      if (endsAtMs > nowMs) break;
      this.#holdings.delete(holderId);
    }
    return holding;
  }
}
