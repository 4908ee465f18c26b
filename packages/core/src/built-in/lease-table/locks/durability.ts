/*
 * A grant must be durable before its caller sees it, but a refusal need not be. The row is replayed only after the write,
 * so a client predicts from its last view whether an acquire can be granted. A wrong prediction only costs time.
 */
import type { Claim } from "../../../provider/provider.ts";
import { blockerOf, type View } from "../rows/row-format.ts";
import { type Acquire, EXCLUSIVE, Ledger } from "../rules.ts";
import type { Blocker, Durability } from "../store.ts";

/** `if-free` if the acquire will probably be refused unless the store finds the row free. */
export function acquireDurability(
  { isOwned }: Claim,
  operation: Acquire,
  { state, stamp, noteCount }: View,
): Durability {
  // An owner and a shared request are often granted on a row that is in use.
  if (isOwned || operation.limit !== EXCLUSIVE) return "always";
  // A waiter keeps `free_at` in the future. So does a note that the last writer had not seen, even after a release.
  const seemsInUse = state.waiters.length > 0 || noteCount > 1;
  return seemsInUse && new Ledger(state, stamp).admits(operation) ? "always" : "if-free";
}

/** The entry whose release lets a waiter acquire the lock. Undefined if the waiter's turn is not near. */
export function nextBlocker(
  { holders, waiters }: Ledger,
  { id, limit }: Acquire,
): Blocker | undefined {
  if (limit !== EXCLUSIVE || holders.size > 1) return undefined;
  const [first, second] = waiters.keys();
  // With short holds, the second waiter's turn can come before its next poll.
  if (id !== first && id !== second) return undefined;
  const [ahead] = id === first ? holders.keys() : [first];
  return ahead === undefined ? undefined : blockerOf(ahead);
}
