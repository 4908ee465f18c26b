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
  return store.change((records) => {
    const others = records.filter((record) => isHolder(record) && !belongsTo(owner, record));
    // A later grant shows that the lock had ended, and that this record is a copy whose commit will fail.
    const current = records.filter(({ token }) => others.every((other) => other.token <= token));
    const replaced = [owner, provisionalId].flatMap((id) =>
      current.filter(({ holder }) => holder === id),
    );
    const [source] = replaced;
    if (source === undefined) return undefined;
    const remainingMs = Math.ceil(Math.max(...replaced.map((record) => record.remainingMs)));
    const ttlMs = Math.max(request.ttlMs, remainingMs);
    return { request: { ...request, ttlMs }, token: source.token, replaced, endsLast: true };
  });
}
