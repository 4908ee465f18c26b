/*
 * Several processes send requests with the holder ID of an owned lock, so a record with that ID does not prove a grant:
 * its writer may be about to roll it back. A new grant is therefore committed under a provisional ID first, and only
 * then copied to the owner's ID.
 */
import { systemRandom } from "../../support/random.ts";
import { hashOf, isHolder, type LockRecord } from "./lock-record.ts";
import type { RecordRequest, RecordStore, StoredRecord } from "./record-store.ts";

/** A provisional ID starts with this many characters of the owner's ID. */
const COMMON_LENGTH = 16;

/** True for the owner's records, including provisional ones. */
export function belongsTo(owner: string, { holder }: LockRecord): boolean {
  return holder.startsWith(owner.slice(0, COMMON_LENGTH));
}

/** Acquires or extends an owned lock, and returns its token. Returns undefined if `admits` rejects the other records. */
export function acquireOwned(
  store: RecordStore,
  request: RecordRequest,
  admits: (records: readonly StoredRecord[]) => boolean,
): bigint | undefined {
  const token = extendOwned(store, request);
  if (token !== undefined) return token;
  const owner = request.holder;
  const holder =
    owner.slice(0, COMMON_LENGTH) + hashOf(systemRandom.holderId()).slice(COMMON_LENGTH);
  const provisionalToken = store.acquire({ ...request, holder }, (records) =>
    admits(records.filter((record) => !belongsTo(owner, record))),
  );
  // Even after a refusal, a concurrent request of the owner may have the lock.
  return extendOwned(store, request, provisionalToken === undefined ? undefined : holder);
}

/** Extends an owned lock without shortening it, and returns its token. Returns undefined if the owner does not hold it. */
export function extendOwned(
  store: RecordStore,
  request: RecordRequest,
  provisionalId?: string,
): bigint | undefined {
  const owner = request.holder;
  let isContested = false;
  const token = store.change((records) => {
    const current = currentRecords(records, owner, provisionalId);
    const source =
      current.find(({ holder }) => holder === owner) ??
      current.find(({ holder }) => holder === provisionalId);
    if (source === undefined) return undefined;
    isContested = current.some(
      (each) => each.token > source.token && each.holder !== provisionalId,
    );
    const replaced = [source, ...current.filter((record) => record !== source)];
    const remainingMs = Math.ceil(Math.max(...replaced.map((record) => record.remainingMs)));
    const ttlMs = Math.max(request.ttlMs, remainingMs);
    return { request: { ...request, ttlMs }, token: source.token, replaced, endsLast: true };
  });
  // Another request of this owner had a record with a higher token. If that request has already copied the token to the
  // owner's ID, later requests will return it, so this request must return it too. The commit above removed the
  // provisional record, which prevents further copies. A second pass therefore finds the final token.
  return token !== undefined && isContested ? extendOwned(store, request) : token;
}

/** Returns the owner's records that can belong to its current grant, highest token first. */
function currentRecords(
  records: readonly StoredRecord[],
  owner: string,
  provisionalId: string | undefined,
): readonly StoredRecord[] {
  // While the caller's committed provisional record exists, no other holder's record can be committed.
  const isHeld = records.some(({ holder }) => holder === provisionalId);
  const others = isHeld ? [] : records.filter((each) => isHolder(each) && !belongsTo(owner, each));
  // If another holder has a higher token, the owner's lock ended before that grant. An owner's record with a lower token
  // is then an uncommitted write, which its writer will roll back.
  return records
    .filter((each) => belongsTo(owner, each) && others.every(({ token }) => token <= each.token))
    .sort((one, other) => Number(other.token - one.token));
}
