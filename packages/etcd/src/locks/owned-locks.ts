import { type Clock, LockError } from "@holdfast/core";
import {
  type AcquireRequest,
  type Claim,
  faultError,
  type Grant,
  type Refusal,
  type ReleaseOutcome,
  type RenewOutcome,
} from "@holdfast/core/provider";
import type { Caller } from "../driver/caller.ts";
import { withOutcome } from "../protocol/classify-error.ts";
import type { KeyValue, TxnRequest, TxnResponse } from "../protocol/etcd-client.ts";
import type { Keyspace } from "../protocol/keyspace.ts";
import { keyOf, storedValue } from "../protocol/stored-value.ts";
import { acquireTxn, firstOf, moveTxn, removeTxn } from "../protocol/transactions.ts";
import type { Leases } from "./leases.ts";

interface OwnedTarget {
  readonly caller: Caller;
  readonly clock: Clock;
  readonly keyspace: Keyspace;
  readonly leases: Pick<Leases, "background">;
}

type Proof = Pick<Grant, "fencingToken" | "sentAtMs" | "validMs">;

const SECOND_MS = 1_000;
/** An owner never queues, so all owners of a name can use one key. */
const KEY = "owned";
/** Each conflict means that another request has changed the lock, usually one of the same owner. */
const TRY_COUNT_MAX = 8;

/**
 * Owned locks, without state in this process. The key is on a lease of its own, which is never kept alive. An extension
 * moves the key to a new lease, which ends no sooner than the lease that it replaces.
 */
export class OwnedLocks {
  readonly #target: OwnedTarget;

  constructor(target: OwnedTarget) {
    this.#target = target;
  }

  async tryAcquire(request: AcquireRequest): Promise<Grant | Refusal> {
    const { name, holderId, ttlMs } = request;
    const proof = await this.#hold(request, () => this.#create(request));
    if (proof === undefined) return { granted: false, why: "held" };
    return { granted: true, name, holderId, ttlMs, ...proof };
  }

  async renew(claim: Claim): Promise<RenewOutcome> {
    try {
      const proof = await this.#hold(claim, undefined);
      return proof ? { status: "renewed", ...proof } : { status: "lost", why: "its key is gone" };
    } catch (cause) {
      return { status: "unknown", cause };
    }
  }

  async release({ name, holderId }: Claim): Promise<ReleaseOutcome> {
    try {
      const found = await this.#readHolder(name).catch((error: unknown) => {
        throw withOutcome(error, name, "not-applied");
      });
      const own = keyOf(holderId, found);
      if (own === undefined) return "absent";
      const { response, mayBeResent } = await this.#target.caller.run({
        send: ({ client, options }) => client.kv.txn(removeTxn(own), options),
        lockName: name,
      });
      if (!response.succeeded) return mayBeResent ? "unknown" : "absent";
      this.#revoke(own.lease);
      return "released";
    } catch (error) {
      if (LockError.is(error) && error.outcome === "not-applied") throw error;
      return "unknown";
    }
  }

  /** Reads first, so that a refused or polling caller causes no write. */
  async #hold(
    claim: Claim,
    create: (() => Promise<Proof | undefined>) | undefined,
  ): Promise<Proof | undefined> {
    for (let tryCount = 0; tryCount < TRY_COUNT_MAX; tryCount += 1) {
      const found = await this.#readHolder(claim.name);
      const own = keyOf(claim.holderId, found);
      if (own === undefined && (found.length > 0 || create === undefined)) return undefined;
      const proof = await (own === undefined ? create?.() : this.#extend(claim, own));
      if (proof !== undefined) return proof;
    }
    const text = `${TRY_COUNT_MAX} attempts conflicted with other requests for this lock; retry`;
    const fault = { kind: "unknown", reason: "CONFLICT", text } as const;
    throw faultError("etcd", fault, { lockName: claim.name });
  }

  async #create(request: AcquireRequest): Promise<Proof | undefined> {
    const { clock, keyspace } = this.#target;
    const { name, holderId } = request;
    const subject = { keyspace, name, holderId, key: keyspace.key(name, KEY) };
    const { id, ...validity } = await this.#grantLease(request);
    const response = await this.#txn(
      name,
      acquireTxn(subject, { id }, storedValue(request, clock)),
    );
    if (response.succeeded) return { ...validity, fencingToken: BigInt(response.header.revision) };
    // A resent transaction finds the key of its first copy.
    if (response.responses[0]?.response_range?.kvs[0]?.lease !== id) this.#revoke(id);
    return undefined;
  }

  /** Always moves the key, so that a delayed move to a shorter lease fails. */
  async #extend(claim: Claim, own: KeyValue): Promise<Proof | undefined> {
    const { name } = claim;
    const { response } = await this.#target.caller.run({
      send: ({ client, options }) => client.leaseClient.leaseTimeToLive({ ID: own.lease }, options),
      lockName: name,
    });
    // The server rounds the remaining time down.
    const ttlMs = Math.max(claim.ttlMs, (Number(response.TTL) + 1) * SECOND_MS);
    const { id, sentAtMs } = await this.#grantLease({ ...claim, ttlMs });
    const { succeeded } = await this.#txn(name, moveTxn(own, { id }));
    // A resent transaction fails if its first copy has moved the key.
    const isMoved = succeeded || (await this.#readHolder(name))[0]?.lease === id;
    this.#revoke(isMoved ? own.lease : id);
    if (!isMoved) return undefined;
    return { sentAtMs, validMs: claim.ttlMs, fencingToken: BigInt(own.create_revision) };
  }

  /** Returns the key of the holder, or nothing if the lock is free. */
  async #readHolder(name: string): Promise<readonly KeyValue[]> {
    const range = firstOf(this.#target.keyspace.range(name));
    const { response } = await this.#target.caller.run({
      send: ({ client, options }) => client.kv.range(range, options),
      lockName: name,
    });
    return response.kvs;
  }

  async #grantLease({ name, ttlMs }: Claim): Promise<{ id: string } & Omit<Proof, "fencingToken">> {
    const request = { TTL: String(Math.ceil(ttlMs / SECOND_MS)), ID: "0" };
    const { response, sentAtMs } = await this.#target.caller.run({
      send: ({ client, options }) => client.leaseClient.leaseGrant(request, options),
      lockName: name,
    });
    return { id: response.ID, sentAtMs, validMs: ttlMs };
  }

  async #txn(lockName: string, txn: TxnRequest): Promise<TxnResponse> {
    const { response } = await this.#target.caller.run({
      send: ({ client, options }) => client.kv.txn(txn, options),
      lockName,
    });
    return response;
  }

  /** Frees a lease that has no key any more. Otherwise it would occupy the server until its TTL. */
  #revoke(ID: string): void {
    const { caller, leases } = this.#target;
    leases.background(
      caller.run({
        send: ({ client, options }) => client.leaseClient.leaseRevoke({ ID }, options),
      }),
    );
  }
}
