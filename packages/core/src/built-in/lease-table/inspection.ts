import type { Finding, LockHolder, LockState } from "../../provider/provider.ts";
import { sharedState } from "../../provider/shared-state.ts";
import type { Batcher } from "./batcher.ts";
import { INVALID_TABLE_REMEDY } from "./errors.ts";
import { EXCLUSIVE, type Holder } from "./rules.ts";
import type { RowKey, StoreConnection } from "./store.ts";
import type { Reading } from "./views.ts";

export const PAGE_ROWS = 1_000;

/** Where the next page starts, or undefined after the last page. Names contain no control characters. */
export function nextPage(keys: readonly RowKey[]): string | undefined {
  return keys.length < PAGE_ROWS ? undefined : `${keys.at(-1)?.name}\u0001`;
}

export function lockState(name: string, { ledger, nowUs }: Reading): LockState {
  const holders = [...ledger.holders.values()];
  const waiters = ledger.waiters.size;
  const [oldest] = holders;
  if (oldest === undefined) return { name, held: false, waiters };
  return {
    name,
    held: true,
    waiters,
    fencingToken: BigInt(oldest.token),
    incarnation: String(oldest.token),
    sinceMs: Math.floor(oldest.token / 1_000),
    remainingMs: Math.ceil((Math.max(...holders.map(({ until }) => until)) - nowUs) / 1_000),
    ...(oldest.text !== undefined && { description: oldest.text }),
    ...(oldest.limit !== EXCLUSIVE &&
      sharedState(holders.map((holder) => holderState(holder, nowUs)))),
  };
}

function holderState({ units, token, until, text }: Holder, nowUs: number): LockHolder {
  return {
    units,
    sinceMs: Math.floor(token / 1_000),
    remainingMs: Math.ceil((until - nowUs) / 1_000),
    ...(text !== undefined && { description: text }),
  };
}

/** Yields the held locks whose names start with `prefix`. Each statement examines at most one page of rows. */
export async function* heldLocks(batcher: Batcher, prefix: string): AsyncGenerator<LockState> {
  for (let next: string | undefined = prefix; next !== undefined; ) {
    const from: string = next;
    const page = await batcher.run((connection) => connection.scan(from, PAGE_ROWS), []);
    const keys = page.filter(({ name }) => name.startsWith(prefix));
    const states = await Promise.all(
      keys
        .filter(({ idleUs }) => idleUs < 0)
        .map(async ({ name }) => lockState(name, await batcher.read(name))),
    );
    yield* states.filter(({ held }) => held);
    next = nextPage(keys);
  }
}

export async function findings(connection: StoreConnection): Promise<readonly Finding[]> {
  const found = await connection.doctor();
  // The check fails if the table is missing or inaccessible, which the store's own findings cover.
  const what = await connection.checkTable?.().catch(() => undefined);
  if (what === undefined) return found;
  return [{ severity: "error", what, remedy: INVALID_TABLE_REMEDY }, ...found];
}
