/*
 * The requests of one owner overlap, so the last state of a row does not show what one of them did: a later operation may
 * have renewed or released the same lease. The same holds for an adoption and the last renewal of the ticket's sender.
 */

import type { Receipt } from "../batching/request-queue.ts";
import { staleReadError } from "../connections/errors.ts";
import type { Holder, Ledger } from "../rules.ts";

/** The second write normally decides. Further writes follow only if the owner also releases the lock meanwhile. */
const WRITE_COUNT_MAX = 8;

/** An acquire or renewal of an owner, or an adoption. */
interface OwnedWrite {
  readonly backend: string;
  readonly operation: { readonly id: string; readonly us: number };
  /** Whether the operation could not succeed on a row that lacks the owner's lease. */
  isRefused(ledger: Ledger): boolean;
  repeat(): Promise<Receipt>;
}

/** A lease, and the write from whose sending its validity counts. */
export interface Confirmed {
  readonly holder: Holder;
  readonly receipt: Receipt;
}

/** Returns the lease that the write granted or renewed, or undefined if it did neither. */
export async function ownedLease(
  first: Receipt,
  write: OwnedWrite,
): Promise<Confirmed | undefined> {
  const { id, us } = write.operation;
  let receipt = first;
  for (let count = 1; receipt.result === undefined && !receipt.isSkipped; count += 1) {
    // Another client has compacted the note, or a replica has served the row.
    const holder = receipt.ledger.holders.get(id);
    if (holder === undefined && write.isRefused(receipt.ledger)) return undefined;
    if (holder?.note === receipt.noteId) return { holder, receipt };
    // A row that was written after the first response includes the first write.
    const isCurrent = receipt.view.stamp > first.nowUs;
    if (holder && isCurrent && holder.until >= first.nowUs + us) return { holder, receipt: first };
    if (count === WRITE_COUNT_MAX) throw staleReadError(write.backend);
    receipt = await write.repeat();
  }
  return receipt.lease && { holder: receipt.lease, receipt };
}

/** Returns the lease of an ordinary holder, which only its own writes renew. */
export function ordinaryLease(
  receipt: Receipt,
  id: string,
  backend: string,
): Confirmed | undefined {
  const holder = receipt.ledger.holders.get(id);
  if (holder !== undefined && holder.note !== receipt.noteId) throw staleReadError(backend);
  return holder && { holder, receipt };
}
