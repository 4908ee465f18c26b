/*
 * A store that reads a row back after writing it can find that another client has already compacted the write. The
 * result of the operation is then lost, and only the states before and after it are known.
 */
import type { ReleaseOutcome } from "../../../provider/provider.ts";
import type { Batcher } from "../batching/batcher.ts";
import type { View } from "../rows/row-format.ts";
import { type Holder, NO_OPERATION } from "../rules.ts";
import type { Durability } from "../store.ts";

interface Release {
  readonly name: string;
  readonly id: string;
  /** Whether the store may have to read the row back. */
  readonly readsBack: boolean;
  readonly durability: Durability;
}

/** Releases a lease. Returns `absent` only if the row proves that the lease had already ended. */
export async function releaseLease(
  batcher: Batcher,
  { name, id, readsBack, durability }: Release,
): Promise<ReleaseOutcome> {
  let before = holderIn(batcher.lastView(name), id);
  if (before === undefined && readsBack) {
    // Unlike a read, a write always reaches the primary.
    before = (await batcher.write(name, NO_OPERATION)).ledger.holders.get(id);
    if (before === undefined) return "absent";
  }
  const { result, view } = await batcher.write(name, { op: "release", id, us: 0 }, { durability });
  if (result !== undefined) return result ? "released" : "absent";
  // The lease may have been renewed since this client saw it, so a past expiry proves nothing.
  const wasUnexpired = before !== undefined && before.until > view.stamp;
  return wasUnexpired && holderIn(view, id)?.token !== before?.token ? "released" : "unknown";
}

function holderIn({ state }: View, id: string): Holder | undefined {
  return state.holders.find((holder) => holder.id === id);
}
