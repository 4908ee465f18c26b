import type { State } from "./explore.ts";
import {
  at,
  COPY,
  EVER_OPEN,
  type Layout,
  MEMBERS,
  NONE,
  RELEASED,
  SENT,
  TOKEN_HELD,
  TOMBSTONED,
} from "./layout.ts";
import type { Rules } from "./rules.ts";

/**
 * Models the scripts in `packages/redis/src/protocol/scripts.ts`, each as one atomic step. The model has no clock: a
 * lock can expire as soon as the deadlines that it outlives have passed (see {@link Layout.lockSent}).
 */
export class MemberSteps {
  readonly #layout: Layout;
  readonly #rules: Rules;

  constructor(layout: Layout, rules: Rules) {
    this.#layout = layout;
    this.#rules = rules;
  }

  /**
   * ACQUIRE_AS_MEMBER. Returns true for a grant. The marker check is modeled in `restart`, which drops older requests.
   */
  acquire(state: State, pair: Pair, proposal: number): boolean {
    const [m] = pair;
    const taken = this.#replyIfHeld(state, pair);
    if (taken !== undefined) return taken;
    // The token is `max(last + 1, proposal)`, where `last` includes the clock's lower bound.
    const last = Math.max(at(state, this.#layout.fence(m)), at(state, this.#layout.floor(m)));
    this.#take(state, pair, Math.max(last + 1, proposal));
    return true;
  }

  /** ACQUIRE_AS_MEMBER with an empty `slackUs`: a repair with the lease's own token. */
  restore(state: State, pair: Pair): boolean {
    const [m, a] = pair;
    const taken = this.#replyIfHeld(state, pair);
    if (taken !== undefined) return taken;
    const token = at(state, this.#layout.token(a));
    // `if last and last > token then return '--1'`: the member may have had a later holder.
    if (at(state, this.#layout.fence(m)) > token && this.#rules.restoresUnlessOvertaken)
      return false;
    this.#take(state, pair, token);
    return true;
  }

  /** Returns true for the same holder, whose TTL restarts; false for a refusal; and undefined if the lock is free. */
  #replyIfHeld(state: State, [m, a]: Pair): boolean | undefined {
    const layout = this.#layout;
    // `if have[3] then return '!'`: the holder ID has a tombstone.
    if (this.#rules.leavesTombstones && state[layout.release(m, a)] === TOMBSTONED) return false;
    if (state[layout.holder(m)] === 0) return undefined;
    if (state[layout.holder(m)] !== a + 1) return false;
    state[layout.lockSent(m)] = at(state, layout.sent(a));
    return true;
  }

  /** SET fence; SET lock PX <TTL>. */
  #take(state: State, [m, a]: Pair, token: number): void {
    const layout = this.#layout;
    state[layout.fence(m)] = token;
    state[layout.holder(m)] = a + 1;
    state[layout.lockToken(m)] = token;
    state[layout.lockSent(m)] = at(state, layout.sent(a));
  }

  /** RENEW_AND_RAISE. Returns true if this holder has the lock, and never creates a lock. */
  raise(state: State, [m, a]: Pair): boolean {
    const layout = this.#layout;
    const holder = layout.holder(m);
    // `mine(key, holder)`. In the variant with clamped raises, a member whose clock is behind succeeds without raising.
    if (state[holder] !== a + 1) {
      if (this.#rules.raisesOwnLockOnly) return false;
      state[holder] = a + 1;
      state[layout.lockToken(m)] = 0;
    }
    const token = this.#rules.raisesUnclamped ? at(state, layout.token(a)) : 0;
    if (token > at(state, layout.lockToken(m))) {
      state[layout.lockToken(m)] = token;
      state[layout.fence(m)] = Math.max(token, at(state, layout.fence(m)));
    }
    state[layout.lockSent(m)] = at(state, layout.sent(a));
    return true;
  }

  /** RELEASE or RELEASE_IN_DOUBT. Tombstones never expire in the model. */
  release(state: State, [m, a]: Pair, isInDoubt: boolean): void {
    const layout = this.#layout;
    if (state[layout.holder(m)] === a + 1 || !this.#rules.releasesOwnLockOnly) {
      this.freeLock(state, m);
    }
    const isBuried = isInDoubt || state[layout.release(m, a)] === TOMBSTONED;
    state[layout.release(m, a)] = isBuried ? TOMBSTONED : RELEASED;
  }

  /** Deletes or expires the lock. The fence counter remains. */
  freeLock(state: State, m: number): void {
    state[this.#layout.holder(m)] = 0;
    state[this.#layout.lockToken(m)] = 0;
    state[this.#layout.lockSent(m)] = 0;
  }

  /**
   * Restarts the member without its data. Proposals are clamped to the server's TIME, and the restart guard is long
   * enough for TIME to pass every earlier token before the member votes again.
   */
  restart(state: State, m: number): void {
    const layout = this.#layout;
    this.freeLock(state, m);
    const { abstains, guardOutlastsClocks } = this.#rules;
    const floor = abstains && guardOutlastsClocks ? largestToken(state, layout) : 0;
    state[layout.floor(m)] = floor;
    state[layout.fence(m)] = 0;
    for (const a of layout.attempts) this.#forget(state, [m, a]);
  }

  #forget(state: State, [m, a]: Pair): void {
    const layout = this.#layout;
    if (state[layout.release(m, a)] === TOMBSTONED) state[layout.release(m, a)] = RELEASED;
    if (!this.#rules.votesAreVerified) return;
    // `if have[4] ~= ARGV[7]`: a request in flight has the old marker, or was lost with its connection.
    this.#drop(state, layout.ask(m, a), layout.open(m, a));
    if (layout.renewalCount > 0) this.#drop(state, layout.repair(m, a), layout.open(m, a));
  }

  #drop(state: State, request: number, open: number): void {
    if (state[request] !== SENT && state[request] !== COPY) return;
    state[request] = NONE;
    if (state[open] !== 0) state[open] = EVER_OPEN;
  }
}

/** A member and an attempt. */
export type Pair = readonly [member: number, attempt: number];

/** The highest token that any member has issued. */
export function largestToken(state: State, layout: Layout): number {
  let largest = at(state, TOKEN_HELD);
  for (const m of MEMBERS) {
    largest = Math.max(largest, at(state, layout.fence(m)), at(state, layout.floor(m)));
    for (const a of layout.attempts) largest = Math.max(largest, at(state, layout.voteToken(m, a)));
  }
  for (const a of layout.attempts) largest = Math.max(largest, at(state, layout.token(a)));
  return largest;
}
