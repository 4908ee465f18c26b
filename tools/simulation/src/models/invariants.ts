import { timeActions } from "./event-actions.ts";
import type { Action, State } from "./explore.ts";
import {
  ATTEMPT_FIELDS,
  at,
  COPY,
  CRASHED,
  DELETION_COUNT,
  FAILED,
  HOLDING,
  IN_DOUBT,
  type Layout,
  MEMBERS,
  PLAIN,
  RELEASED,
  REVIVED,
  SENT,
  TOKEN_NOT_LARGER,
  TOMBSTONED,
  VIOLATION,
} from "./layout.ts";
import { messageActions, type Parts } from "./message-actions.ts";
import { stateBuffer } from "./state-set.ts";

export const INVARIANTS = {
  exclusion: "at most one client has a valid lease",
  tokens: "every lease's token is higher than all earlier tokens",
  ghosts: "nothing is locked for an attempt after its release was processed",
  revival: "no renewal that was sent after a later lease was granted succeeds",
  leftovers: "no lock remains after all attempts have ended and all messages are delivered",
  progress: "a new client acquires the lock after all others have crashed and time has passed",
} as const;

/** The attempt index that the progress check reuses for a new client. */
const NEWCOMER = 0;
/** An acquire and a raise, each with its response. */
const NEWCOMER_ROUNDS = 2;
/** A holder value for the locks that remain from the reused attempt index. */
const NOBODY = 15;

/** Checks the invariants in a state. */
export class Invariants {
  readonly #parts: Parts;
  readonly #layout: Layout;
  /** The actions that expire locks and end restart guards. */
  readonly #time: readonly Action[];
  /** The actions that deliver the new client's messages. */
  readonly #messages: readonly Action[];
  readonly #later: State;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#layout = parts.layout;
    this.#time = timeActions(parts);
    this.#messages = messageActions(parts, NEWCOMER);
    this.#later = stateBuffer(parts.layout.fieldCount).fields;
  }

  violated(state: State): string | undefined {
    // Deleting a lock manually breaks exclusion for the rest of the lease.
    if (state[DELETION_COUNT] === 0 && this.#holders(state) > 1) return INVARIANTS.exclusion;
    if (state[VIOLATION] === TOKEN_NOT_LARGER) return INVARIANTS.tokens;
    if (state[VIOLATION] === REVIVED) return INVARIANTS.revival;
    if (this.#hasGhost(state)) return INVARIANTS.ghosts;
    if (this.#isQuiet(state) && MEMBERS.some((m) => state[this.#layout.holder(m)] !== 0)) {
      return INVARIANTS.leftovers;
    }
    if (!this.#isFreeLater(state)) return INVARIANTS.progress;
    return undefined;
  }

  #holders(state: State): number {
    let count = 0;
    for (const a of this.#layout.attempts) {
      if (state[this.#layout.phase(a)] === HOLDING) count += 1;
    }
    return count;
  }

  #hasGhost(state: State): boolean {
    const layout = this.#layout;
    for (const m of MEMBERS) {
      const holder = at(state, layout.holder(m));
      if (holder === 0) continue;
      const release = state[layout.release(m, holder - 1)];
      if (release === TOMBSTONED || release === RELEASED) return true;
    }
    return false;
  }

  /** Whether every started attempt has ended normally and no message is in flight. */
  #isQuiet(state: State): boolean {
    const layout = this.#layout;
    for (const a of layout.attempts) {
      const phase = state[layout.phase(a)];
      if (this.#parts.client.isActive(state, a) || phase === CRASHED || phase === FAILED)
        return false;
      for (const m of MEMBERS) if (this.#isInFlight(state, m, a)) return false;
    }
    return true;
  }

  #isInFlight(state: State, m: number, a: number): boolean {
    const layout = this.#layout;
    const ask = state[layout.ask(m, a)];
    const release = state[layout.release(m, a)];
    return (
      ask === SENT ||
      ask === COPY ||
      release === PLAIN ||
      release === IN_DOUBT ||
      state[layout.raise(m, a)] === SENT ||
      (layout.renewalCount > 0 && state[layout.repair(m, a)] === SENT)
    );
  }

  /** Checks progress: if all clients crash and time passes, a new client with a reliable network acquires the lock. */
  #isFreeLater(state: State): boolean {
    const later = this.#later;
    const { client, layout } = this.#parts;
    later.set(state);
    for (const a of layout.attempts) if (client.isActive(later, a)) client.crash(later, a);
    for (const event of this.#time) event.apply(later);
    this.#clearAttempt(later, NEWCOMER);
    client.ask(later, NEWCOMER, 0);
    for (let round = 0; round < NEWCOMER_ROUNDS; round += 1) {
      for (const message of this.#messages) message.apply(later);
    }
    return later[layout.phase(NEWCOMER)] === HOLDING;
  }

  /** Resets an attempt for reuse. Its locks stay on the members. */
  #clearAttempt(state: State, a: number): void {
    const layout = this.#layout;
    state.fill(0, layout.phase(a), layout.phase(a) + ATTEMPT_FIELDS);
    for (const m of MEMBERS) {
      const holder = layout.holder(m);
      if (state[holder] === a + 1) state[holder] = NOBODY;
      state.fill(0, layout.ask(m, a), layout.ask(m, a) + layout.pairFields);
    }
  }
}
