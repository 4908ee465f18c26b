import { type Fault, faultError } from "../../../provider/fault.ts";
import { ROW_FORMAT } from "../rows/row-format.ts";
import { applyWrite, type StoredRow } from "../rows/stored-row.ts";
import { readingOf } from "../rows/views.ts";
import type { ItemConnection, ItemWrite, Row, RowFailure } from "../store.ts";
import type { TimeBound } from "../time-bound.ts";

const CACHED_ROWS_MAX = 1_024;
/** Waiters back off after a few conflicts, so that the holder, which does not, wins the row. */
const SWAP_COUNT_MAX = 3;
/**
 * Overlapping readers rewrite a row until a waiter is queued, and they win most races because their cached version is
 * current. The first waiter therefore backs off later. Once any waiter is queued, the lower limit applies to all others.
 */
const FIRST_WAITER_SWAP_COUNT_MAX = 8;
/** The time limit for the first waiter's extra attempts. All attempts of a write share one command timeout. */
const FIRST_WAITER_SWAP_US_MAX = 1_000_000;
const URGENT_SWAP_COUNT_MAX = 16;
const CONTENDED: Fault = {
  kind: "passing",
  reason: "CONTENDED",
  text: "other clients changed the lock during every attempt to write it",
};
const RESENT: Fault = {
  kind: "unknown",
  reason: "RESENT",
  text: "the write was applied but reported as a conflict; connect directly, or disable the proxy's retries for lock requests",
};

/** A row, and the value with which the service detects a concurrent change. */
export interface VersionedRow<Version> {
  readonly name: string;
  readonly row: StoredRow;
  readonly version: Version;
}

/** A service with conditional writes. Pass the `Date` header of every response to the store's `TimeBound`. */
export interface SwapService<Version> {
  /** Reads the latest version of a row, or returns undefined if it does not exist. */
  get(name: string): Promise<VersionedRow<Version> | undefined>;
  /**
   * Stores a row if its version is `expected` or, if that is undefined, if it does not exist. Returns the new version
   * and the response's `Date`. Returns undefined only if the row was certainly not stored.
   */
  put(
    name: string,
    row: StoredRow,
    expected: Version | undefined,
  ): Promise<{ readonly version: Version; readonly dateMs: number | undefined } | undefined>;
  /** Returns one page of all rows, and the cursor of the next page if there is one. */
  list(cursor: string | undefined): Promise<{
    readonly rows: readonly VersionedRow<Version>[];
    readonly cursor: string | undefined;
  }>;
  /** Deletes a row if its version is `expected`. A changed or missing row is not an error. */
  delete(name: string, expected: Version): Promise<void>;
}

/**
 * Implements the row methods of an {@link ItemConnection} with compare-and-swap. An uncontended write to a recently used
 * or new row takes one request. A distant client can lose every race against near clients of a busy row.
 *
 * @param knownRows Rows that `connect` has listed. Their first write also takes one request, unless they have changed.
 */
export function compareAndSwap<Version>(
  service: SwapService<Version>,
  store: { readonly name: string; readonly timeBound: TimeBound },
  knownRows: readonly VersionedRow<Version>[] = [],
): Required<Pick<ItemConnection, "write" | "read" | "list" | "remove">> {
  const { timeBound } = store;
  const cache = new Map<string, VersionedRow<Version>>();
  const remember = (name: string, seen: VersionedRow<Version> | undefined): typeof seen => {
    cache.delete(name);
    if (seen?.row.format === ROW_FORMAT) cache.set(name, seen);
    if (cache.size > CACHED_ROWS_MAX) cache.delete(cache.keys().next().value ?? "");
    return seen;
  };
  for (const known of knownRows) remember(known.name, known);
  const get = async (name: string) => remember(name, await service.get(name));
  const idleUsOf = ({ row }: VersionedRow<Version>): number => timeBound.nowUs() - row.freeAt;
  const rowOf = (name: string, { format, body }: StoredRow): Row => {
    return { name, format, body, nowUs: timeBound.nowUs() };
  };

  async function write(change: ItemWrite): Promise<Row | RowFailure> {
    const { name } = change;
    // A row that this client has not seen is assumed to be new, which saves a read for unique names.
    const cached = cache.get(name);
    if (!cached || isStillNeeded(change, rowOf(name, cached.row)))
      return await swap(change, cached);
    // A write that is only refused would still change the version, and make the holder's next write conflict.
    const seen = await get(name);
    return (seen && skip(change, rowOf(name, seen.row))) ?? (await swap(change, seen));
  }

  async function swap(
    change: ItemWrite,
    expected: VersionedRow<Version> | undefined,
  ): Promise<Row | RowFailure> {
    const { name } = change;
    let seen = expected;
    const countMax = change.isUrgent ? URGENT_SWAP_COUNT_MAX : SWAP_COUNT_MAX;
    const endsAtUs = timeBound.nowUs() + FIRST_WAITER_SWAP_US_MAX;
    const mayExceed = (count: number): boolean =>
      count < FIRST_WAITER_SWAP_COUNT_MAX &&
      timeBound.nowUs() < endsAtUs &&
      isFirstWaiter(change, seen);
    for (let count = 0; count < countMax || mayExceed(count); count += 1) {
      const sent = currentOf(change);
      const row = applyWrite(seen?.row, sent, timeBound.nowUs());
      if (row.format !== ROW_FORMAT) return rowOf(name, row);
      const stored = await service.put(name, row, seen?.version);
      if (stored !== undefined) {
        remember(name, { name, row, version: stored.version });
        return { ...rowOf(name, row), dateMs: stored.dateMs };
      }
      seen = await get(name);
      const skipped = seen && afterConflict(store.name, sent, rowOf(name, seen.row));
      if (skipped !== undefined) return skipped;
    }
    return { name, error: faultError(store.name, CONTENDED), isBusy: true };
  }

  function isFirstWaiter(change: ItemWrite, seen: VersionedRow<Version> | undefined): boolean {
    const hasWaiters = (row: StoredRow): boolean =>
      readingOf(store.name, rowOf(change.name, row)).ledger.waiters.size > 0;
    if (seen === undefined || hasWaiters(seen.row)) return false;
    return hasWaiters(applyWrite(seen.row, change, timeBound.nowUs()));
  }

  async function read(name: string): Promise<Row | undefined> {
    const seen = await get(name);
    return seen && rowOf(name, seen.row);
  }

  return {
    write: (writes) =>
      Promise.all(writes.map((each) => write(each).catch((error) => ({ name: each.name, error })))),
    async read(names) {
      const rows = names.map((name) => read(name).catch((error) => ({ name, error })));
      return (await Promise.all(rows)).filter((row) => row !== undefined);
    },
    async list(_prefix, from) {
      const { rows, cursor } = await service.list(from);
      const listed = rows.map((seen) => ({
        ...rowOf(seen.name, seen.row),
        idleUs: idleUsOf(seen),
      }));
      return { rows: listed, cursor };
    },
    async remove(names, idleUs) {
      const removeOne = async (name: string): Promise<void> => {
        const seen = await service.get(name);
        if (seen === undefined || idleUsOf(seen) <= idleUs) return;
        cache.delete(name);
        await service.delete(name, seen.version);
      };
      await Promise.all(names.map(removeOne));
    },
  };
}

function currentOf(change: ItemWrite): ItemWrite {
  return change.replacement?.() ?? change;
}

/** Returns the current row if the write need not be repeated. */
function afterConflict(storeName: string, change: ItemWrite, current: Row): Row | undefined {
  // A proxy that resends a request causes a conflict with its first copy. A second release would find no lease.
  if (current.body.includes(change.note)) throw faultError(storeName, RESENT);
  return skip(change, current);
}

function skip(change: ItemWrite, current: Row): Row | undefined {
  return change.isNeeded?.(current) === false ? { ...current, isSkipped: true } : undefined;
}

/** A cached row that cannot be decoded must be read again, because it may have been deleted since. */
function isStillNeeded(change: ItemWrite, cached: Row): boolean {
  try {
    return skip(change, cached) === undefined;
  } catch {
    return false;
  }
}
