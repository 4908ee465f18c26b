import type { LockState, ListRequest as Selection } from "@holdfast/core/provider";
import { type Held, turnKey } from "../protocol/holder-query.ts";
import { PERMIT_NUMBER_MAX } from "../protocol/permit-sql.ts";
import { gateKey } from "../protocol/sql.ts";
import { type DescribedHolder, heldState } from "./held-state.ts";
import type { HolderResponse, ListRequest, ListResponse } from "./holder-channel.ts";

interface ListingHost {
  key(name: string): string;
  /** Resolves undefined if the holder does not respond in time. */
  ask(request: ListRequest): Promise<ListResponse | undefined>;
}

/** One session's responses by key. */
type Answers = ReadonlyMap<string, HolderResponse | null>;
type HoldersByKey = ReadonlyMap<string, readonly DescribedHolder[]>;

const PAGE_KEY_COUNT = 64;
/** Requests share a session with renewals, so only this many holders are queried at a time. */
const SESSIONS_AT_ONCE = 32;

/** Turns advisory locks into lock states. The server stores only keys, so the names come from the holders. */
export async function* nameLocks(
  locks: ReadonlyMap<string, Held>,
  { prefix, includeUnnamed = false }: Selection,
  host: ListingHost,
): AsyncIterable<LockState> {
  const described = await describeHolders(locks, host);
  const isAuxiliary = auxiliaryTest(described);
  for (const [key, holders] of described) {
    const state = { ...heldState(holders), waiters: locks.get(key)?.waiterCount ?? 0 };
    const name = holders.map(({ answer }) => answer?.name).find((each) => hasKey(each, key, host));
    if (name?.startsWith(prefix)) yield { name, ...state };
    const isUnknown = state.held && holders.every(({ answer }) => answer === undefined);
    if (isUnknown && (includeUnnamed || prefix === "") && !isAuxiliary(key))
      yield { name: key, isHashed: true, ...state };
  }
}

/** Whether this provider maps `name` to `key`. False if the holder uses another mapping, such as a different prefix. */
function hasKey(name: string | undefined, key: string, host: ListingHost): boolean {
  try {
    return name !== undefined && host.key(name) === key;
  } catch {
    // A user's key function may reject the names of other applications.
    return false;
  }
}

/** Adds each holder's response, and drops the holders that report no lock for the key. */
async function describeHolders(
  locks: ReadonlyMap<string, Held>,
  host: ListingHost,
): Promise<HoldersByKey> {
  const keysByPid = new Map<number, Set<string>>();
  for (const [key, { holders }] of locks) {
    for (const { pid } of holders)
      keysByPid.set(pid, (keysByPid.get(pid) ?? new Set<string>()).add(key));
  }
  const answers = new Map<number, Answers>();
  const remaining = keysByPid.entries();
  const askRemaining = async (): Promise<void> => {
    for (const [pid, keys] of remaining) answers.set(pid, await askSession(pid, [...keys], host));
  };
  await Promise.all(Array.from({ length: SESSIONS_AT_ONCE }, askRemaining));
  const describe = (key: string, holder: Held["holders"][number]) => {
    const answer = answers.get(holder.pid)?.get(key);
    return answer === null ? [] : { ...holder, answer };
  };
  return new Map(
    [...locks].map(([key, { holders }]) => [key, holders.flatMap((each) => describe(key, each))]),
  );
}

/** Stops at the first timeout, so an unresponsive session delays the listing only once. */
async function askSession(
  pid: number,
  all: readonly string[],
  host: ListingHost,
): Promise<Answers> {
  const answers = new Map<string, HolderResponse | null>();
  while (answers.size < all.length) {
    const keys = all.slice(answers.size, answers.size + PAGE_KEY_COUNT);
    const response = await host.ask({ do: "list", pid, keys });
    if (response === undefined) break;
    for (const [index, key] of keys.slice(0, response.locks.length).entries()) {
      answers.set(key, response.locks[index] ?? null);
    }
  }
  return answers;
}

/**
 * Returns a predicate that detects permit, turn and gate keys, which are derived from a lock's key. It is needed for
 * sessions that did not describe their keys.
 */
function auxiliaryTest(described: HoldersByKey): (key: string) => boolean {
  const isShared = (key: string) => described.get(key)?.[0]?.way === "shared";
  const isLock = (key: string) => isShared(key) || described.get(key)?.[0]?.answer !== undefined;
  const sharedKeys = [...described.keys()].filter(isShared).map(BigInt);
  const isPermit = (key: bigint) =>
    sharedKeys.some((shared) => (shared ^ key) > 0 && (shared ^ key) <= PERMIT_NUMBER_MAX);
  return (key) =>
    !isShared(key) && (isLock(turnKey(key)) || isLock(gateKey(key)) || isPermit(BigInt(key)));
}
