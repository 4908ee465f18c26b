import type {
  ListRequest,
  LockHolder,
  LockProvider,
  LockState,
} from "../../../provider/provider.ts";
import { statesByName } from "../../../provider/states-by-name.ts";

/** Reads one member's state of a lock. Returns undefined if the member cannot inspect locks. */
export function inspectMember(
  provider: LockProvider,
  name: string,
): Promise<LockState> | undefined {
  if (provider.inspect === undefined) return undefined;
  const replies = Promise.all([provider.inspect(name), provider.turns?.inspect?.(name)]);
  return replies.then(([lock, turn]) => withWaiters(lock, turn));
}

/** Reads one member's held locks, by name. */
export async function listMember(
  provider: LockProvider,
  request: ListRequest,
): Promise<ReadonlyMap<string, LockState>> {
  const [locks, turns] = await Promise.all([
    statesByName(provider, request),
    provider.turns?.list && statesByName(provider.turns, request),
  ]);
  return new Map([...locks].map(([name, lock]) => [name, withWaiters(lock, turns?.get(name))]));
}

/**
 * Adds the number of waiters, which is read from the turn queue. The turn's owner counts as a waiter unless it already
 * holds the lock. Turns and locks have different holder IDs, so they are matched by description and start time.
 */
function withWaiters(lock: LockState, turn: LockState | undefined): LockState {
  if (!turn?.held) return lock;
  const hasWon = ({ description, sinceMs = 0 }: LockHolder): boolean =>
    (lock.holders ?? [lock]).some(
      (holder) => holder.description === description && (holder.sinceMs ?? 0) >= sinceMs,
    );
  const polling = (turn.holders ?? [turn]).filter((owner) => !hasWon(owner));
  return { ...lock, waiters: polling.length + (turn.waiters ?? 0) };
}
