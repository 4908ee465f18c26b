import type { ListedLock, ListOptions } from "../../api/listing.ts";
import { LockError } from "../../api/lock-error.ts";
import type { Locks } from "../../api/locks.ts";
import type { LockHolder, LockState } from "../../provider/provider.ts";
import {
  checkBoolean,
  checkKeys,
  checkName,
  STORED_NAME_BYTES_MAX,
} from "../../support/validation.ts";
import { serializable } from "./serializable.ts";

type Listing = (
  prefix: string,
  options: { readonly includeUnnamed: boolean },
) => AsyncIterable<LockState>;

/** The key of the listing function. A new method on `Locks` would break users' implementations of that interface. */
const LISTING = Symbol.for("holdfast.listing");

/**
 * Makes {@link listLocks} work on an implementation of `Locks`. The prefix is empty if the caller gave none.
 *
 * @example
 * ```ts
 * provideListing(wrapper, (prefix, options) => listLocks(inner, { ...options, prefix }));
 * ```
 */
export function provideListing(
  locks: Locks,
  listing: (prefix: string, options?: Omit<ListOptions, "prefix">) => AsyncIterable<LockState>,
): void {
  Object.defineProperty(locks, LISTING, { value: listing });
}

/**
 * `locks.list` as a function, for a wrapper or mock that implements only `Locks`. The wrapper must call
 * `provideListing`.
 *
 * @example
 * ```ts
 * for await (const lock of listLocks(wrapper, { prefix: "orders/" })) console.log(lock.name);
 * ```
 * @throws As `locks.list` does.
 */
export async function* listLocks(
  locks: Locks,
  options: ListOptions = {},
): AsyncIterable<ListedLock> {
  if (typeof locks?.inspect !== "function") {
    throw new TypeError("locks must be the result of createLocks() or await connectLocks()");
  }
  checkKeys(options, "list(options)", ["prefix", "includeUnnamed"]);
  const { prefix = "", includeUnnamed = false } = options;
  checkBoolean(includeUnnamed, "includeUnnamed");
  if (prefix !== "") checkName(prefix, "prefix", STORED_NAME_BYTES_MAX);
  const listing = (locks as { readonly [LISTING]?: Listing })[LISTING];
  if (listing === undefined) {
    throw new LockError(
      "UNSUPPORTED",
      "this implementation of Locks cannot list locks; pass the result of createLocks() or connectLocks()",
    );
  }
  for await (const state of listing(prefix, { includeUnnamed })) {
    const mode = state.units === undefined ? "exclusive" : "shared";
    yield serializable({ ...state, mode, holders: state.holders ?? [soleHolder(state)] });
  }
}

function soleHolder({ sinceMs, remainingMs, description }: LockState): LockHolder {
  return {
    ...(sinceMs !== undefined && { sinceMs }),
    ...(remainingMs !== undefined && { remainingMs }),
    ...(description !== undefined && { description }),
  };
}
