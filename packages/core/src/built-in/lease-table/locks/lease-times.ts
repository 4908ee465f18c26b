import type { Receipt } from "../batching/request-queue.ts";
import type { Holder } from "../rules.ts";
import type { TimeBound } from "../time-bound.ts";

/** A lease is written again if less than this share of its TTL is certain. */
const VALID_SHARE_MIN = 0.9;

/** Converts between TTLs and stored lifetimes. They differ only for a store with a {@link TimeBound}. */
export class LeaseTimes {
  readonly padMs: number;
  readonly #retentionMs: number;

  constructor(bound: TimeBound | undefined, retentionMs: number) {
    this.#retentionMs = retentionMs;
    this.padMs = bound?.padMs ?? 0;
  }

  /** How long a row must be unused before it is deleted. It exceeds the age of any token that is accepted. */
  get sweepAfterUs(): number {
    return (this.#retentionMs + 2 * this.padMs) * 1_000;
  }

  /** Whether the write's stamp is so old that a deleted row of the same name may have had a higher token. */
  isTokenStale({ dateMs, view }: Receipt): boolean {
    return dateMs !== undefined && dateMs - view.stamp / 1_000 > this.#retentionMs + this.padMs;
  }

  lifeUs(ttlMs: number): number {
    return (ttlMs + this.padMs) * 1_000;
  }

  /** How long the lease certainly lasts, counted from the sending of the write. */
  validMs({ until }: Holder, { dateMs }: Receipt, ttlMs: number): number {
    if (dateMs === undefined) return ttlMs;
    return Math.max(0, Math.min(ttlMs, Math.floor(until / 1_000 - dateMs - this.padMs)));
  }

  /**
   * Whether the write's stamp was too far behind the server, as after a freeze. The lease is then too short, or the
   * refusal may rest on a lease that has expired. The response has corrected the bound, so one repetition suffices.
   *
   * A slow response has a late `Date` however fresh the stamp was. `slackMs` is the shortfall that is accepted for that.
   */
  needsRepeat(
    receipt: Receipt,
    lease: { readonly id: string; readonly ttlMs: number; readonly isFinal?: boolean },
    slackMs = 0,
  ): boolean {
    const { dateMs, ledger, view } = receipt;
    if (dateMs === undefined) return false;
    const holder = ledger.holders.get(lease.id);
    if (holder === undefined) {
      const hasExpiredSince = view.state.holders.length > ledger.holders.size;
      return hasExpiredSince || dateMs - view.stamp / 1_000 > this.padMs;
    }
    const share = lease.isFinal ? 1 : VALID_SHARE_MIN;
    return this.validMs(holder, receipt, lease.ttlMs) + slackMs < lease.ttlMs * share;
  }
}
