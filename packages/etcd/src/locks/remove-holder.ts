import type { ReleaseOutcome } from "@holdfast/core/provider";
import type { Caller } from "../driver/caller.ts";
import { withOutcome } from "../protocol/classify-error.ts";
import type { KeyValue } from "../protocol/etcd-client.ts";
import type { Keyspace } from "../protocol/keyspace.ts";
import { keyOf } from "../protocol/stored-value.ts";
import { type FoundKey, removeTxn, tombstoneTxn } from "../protocol/transactions.ts";
import type { Lease, LeasedClaim } from "./lease.ts";

/** Identifies the holder whose key is to be deleted. */
export interface Removal {
  readonly name: string;
  readonly holderId: string;
  /** This process's record of the holder, if any. */
  readonly claim: LeasedClaim | undefined;
  /** If a delayed acquire may still arrive: the lease on which to write its tombstone first. */
  readonly tombstoneLease?: Lease | undefined;
}

/** The provider components that `removeHolder` depends on. */
export interface RemovalTarget {
  readonly caller: Caller;
  readonly keyspace: Keyspace;
}

/**
 * Deletes the key of a holder or waiter, and returns `absent` if there is none. An unknown key is found
 * by the holder ID in its value. A key that has since been reused is left alone.
 */
export async function removeHolder(
  removal: Removal,
  target: RemovalTarget,
): Promise<ReleaseOutcome> {
  const found = await find(removal, target);
  if (found === undefined) return "absent";
  const { response, mayBeResent } = await target.caller.run({
    send: ({ client, options }) => client.kv.txn(removeTxn(found), options),
    lockName: removal.name,
  });
  if (response.succeeded) return "released";
  return mayBeResent ? "unknown" : "absent";
}

async function find(removal: Removal, target: RemovalTarget): Promise<FoundKey | undefined> {
  const { name, holderId, claim, tombstoneLease } = removal;
  if (tombstoneLease !== undefined) {
    const found = await writeTombstone({ name, holderId }, tombstoneLease, target);
    return keyOf(holderId, found);
  }
  if (claim?.createRevision !== undefined) {
    return { key: claim.key, create_revision: claim.createRevision };
  }
  const range = target.keyspace.range(name);
  const { response } = await target.caller
    .run({ send: ({ client, options }) => client.kv.range(range, options) })
    .catch((error: unknown) => Promise.reject(withOutcome(error, name, "not-applied")));
  return keyOf(holderId, response.kvs);
}

async function writeTombstone(
  holder: { readonly name: string; readonly holderId: string },
  lease: Lease,
  { caller, keyspace }: RemovalTarget,
): Promise<readonly KeyValue[]> {
  const txn = tombstoneTxn({ keyspace, ...holder }, lease);
  const { response } = await caller.run({
    send: ({ client, options }) => client.kv.txn(txn, options),
    lockName: holder.name,
  });
  return response.responses[1]?.response_range?.kvs ?? [];
}
