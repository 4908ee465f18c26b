import type { Answer, Route } from "../driver/caller.ts";
import type { KeepAliveResponse, ResponseHeader } from "../protocol/etcd-client.ts";

/** A held or queued acquisition whose key is attached to a lease. */
export interface LeasedClaim {
  readonly name: string;
  readonly holderId: string;
  readonly key: Buffer;
  /** The key's create revision. Undefined until the server responds. */
  readonly createRevision: string | undefined;
  /** The end of the validity reported to the holder. The key is deleted if it is not renewed by then. */
  validUntilMs: number;
  isHeld: boolean;
  /** Set before a sweep or a move writes to the key. The write can arrive at any later time, so a read no longer confirms the key. */
  hasPendingWrite?: boolean;
  /** The route of the latest renewal. */
  renewal?: Route | undefined;
  /** Stops watching the key, if it is being watched. */
  stopWatching?: (() => void) | undefined;
}

/** A successful keepalive and the Raft term of its response. */
interface KeptAlive {
  readonly sentAtMs: number;
  readonly term: string;
}

/** The leader responded to a keepalive but did not find the lease. */
export class LeaseUnknown extends Error {}

/** The fraction of the TTL after which a new keepalive is due. Holders renew at one third. */
const FRESH_FRACTION = 1 / 6;

/**
 * An etcd lease, this process's claims on it, and its guaranteed lifetime.
 *
 * The leader serves keepalives from memory without consulting the cluster, so a deposed leader can
 * acknowledge one that its successor never sees. A keepalive therefore counts only after a transaction
 * sent no earlier succeeds in the same term. That transaction reached a majority, which proves that
 * the leader was still in office. Any later leader restarts the full TTL.
 */
export class Lease {
  readonly id: string;
  /** The TTL that the server granted. */
  readonly ttlMs: number;
  /** True if the lease is dedicated to one acquisition. */
  readonly isOwn: boolean;
  readonly claims: Map<string, LeasedClaim> = new Map();
  /** True if the lease accepts no new claims, because a delayed request could still attach a key to it. */
  isRetired = false;
  /** True if the lease has expired or been revoked. */
  hasEnded = false;
  /** The keepalive in flight. Resolves with its error, if any. */
  refreshing: Promise<unknown> | undefined;
  #provenAtMs: number;
  #kept: KeptAlive | undefined;

  constructor(id: string, granted: { ttlMs: number; sentAtMs: number; isOwn: boolean }) {
    this.id = id;
    this.ttlMs = granted.ttlMs;
    this.isOwn = granted.isOwn;
    this.#provenAtMs = granted.sentAtMs;
  }

  /** The lease is guaranteed to last `ttlMs` from this monotonic time. */
  get provenAtMs(): number {
    return this.#provenAtMs;
  }

  isFresh(nowMs: number): boolean {
    return nowMs - this.#provenAtMs < this.ttlMs * FRESH_FRACTION;
  }

  /** True if the lease may have expired on the server. */
  mayHaveExpired(nowMs: number): boolean {
    return nowMs - this.#provenAtMs >= this.ttlMs;
  }

  keptAlive({ response, sentAtMs }: Answer<KeepAliveResponse>): void {
    // The response to an overdue keepalive can arrive after that of its repeat.
    if (sentAtMs < (this.#kept?.sentAtMs ?? sentAtMs)) return;
    this.#kept = { sentAtMs, term: response.header.raft_term };
  }

  /** Confirms the last keepalive with a transaction that found the lease or one of its keys. */
  confirm({ response, sentAtMs }: Answer<{ readonly header: ResponseHeader }>): void {
    const kept = this.#kept;
    if (kept === undefined || kept.sentAtMs > sentAtMs) return;
    if (kept.term !== response.header.raft_term) return;
    this.#provenAtMs = Math.max(this.#provenAtMs, kept.sentAtMs);
  }
}
