import type { State } from "./explore.ts";
import {
  ACQUIRING,
  ASK_OPEN,
  at,
  CONFIRMED,
  COPY,
  CRASHED,
  DELETION_COUNT,
  ENDED,
  FAILED,
  GRANTED,
  HOLDING,
  IN_DOUBT,
  type Layout,
  MEMBERS,
  NONE,
  NOTHING,
  OK,
  PLAIN,
  RAISING,
  REPAIR_OPEN,
  REPLY_IN_FLIGHT,
  REVIVED,
  SENT,
  TOKEN_HELD,
  TOKEN_NOT_LARGER,
  UNCOUNTED,
  VIOLATION,
} from "./layout.ts";
import type { Pair } from "./member-steps.ts";
import type { Rules } from "./rules.ts";

/**
 * Models how a client handles responses: `AcquireRound` and `RenewalRound` in `packages/core/src/built-in/quorum`. Each attempt
 * has its own holder ID, so a client's retry is equivalent to an attempt by another client.
 */
export class ClientSteps {
  readonly #layout: Layout;
  readonly #rules: Rules;

  constructor(layout: Layout, rules: Rules) {
    this.#layout = layout;
    this.#rules = rules;
  }

  isActive(state: State, a: number): boolean {
    const phase = at(state, this.#layout.phase(a));
    return phase >= ACQUIRING && phase <= HOLDING;
  }

  /** `AcquireRound.run`: sends the request to every member that does not abstain. */
  ask(state: State, a: number, proposal: number): void {
    const layout = this.#layout;
    state[layout.phase(a)] = ACQUIRING;
    state[layout.proposal(a)] = proposal;
    for (const m of MEMBERS) {
      if (state[layout.guard(m)] === 0) this.askMember(state, [m, a]);
    }
  }

  /** Sends the request to one member. */
  askMember(state: State, [m, a]: Pair): void {
    state[this.#layout.ask(m, a)] = SENT;
    state[this.#layout.open(m, a)] = ASK_OPEN;
  }

  /** Handles a grant, which can end round one or complete the acquire. */
  granted(state: State, [m, a]: Pair): void {
    const layout = this.#layout;
    const phase = state[layout.phase(a)];
    state[layout.seat(m, a)] = GRANTED;
    this.#close(state, layout.open(m, a), ASK_OPEN);
    if (phase === RAISING) this.#countLate(state, m, a);
    if (phase === ACQUIRING && this.#count(state, a, GRANTED) >= this.#rules.quorum) {
      this.#endRoundOne(state, a);
    }
    this.#winIfConfirmed(state, a);
  }

  /** Handles a refusal, which leaves nothing to release on that member. */
  refused(state: State, [m, a]: Pair): void {
    state[this.#layout.seat(m, a)] = NOTHING;
    this.#close(state, this.#layout.open(m, a), ASK_OPEN);
  }

  /** Handles a member's confirmation of the token in round two. */
  raised(state: State, [m, a]: Pair): void {
    state[this.#layout.seat(m, a)] = CONFIRMED;
    this.#winIfConfirmed(state, a);
  }

  /** `RenewalRound`: sends the renewal to every member, including members that never granted the lock. */
  renew(state: State, a: number): void {
    const layout = this.#layout;
    const sent = at(state, layout.sent(a)) + 1;
    state[layout.sent(a)] = sent;
    for (const m of MEMBERS) {
      state[layout.renewal(m, a, sent)] = SENT;
      // The client ignores responses to the previous round.
      if (sent > 1 && state[layout.renewal(m, a, sent - 1)] !== SENT) {
        state[layout.renewal(m, a, sent - 1)] = NONE;
      }
    }
  }

  /** Counts a renewal vote. Requests with unknown outcomes on that member stay unknown. */
  renewed(state: State, [m, a]: Pair): void {
    const layout = this.#layout;
    state[layout.seat(m, a)] = GRANTED;
    if (!this.#rules.doubtStands) state[layout.open(m, a)] = 0;
    state[layout.renewal(m, a, at(state, layout.sent(a)))] = OK;
    this.#extendIfRenewed(state, a);
  }

  /** `repair`: requests the lock again with the same holder ID and token. */
  repair(state: State, [m, a]: Pair): void {
    const layout = this.#layout;
    state[layout.renewal(m, a, at(state, layout.sent(a)))] = NONE;
    if (state[layout.guard(m)] === 1) return;
    state[layout.repair(m, a)] = SENT;
    state[layout.open(m, a)] = at(state, layout.open(m, a)) | REPAIR_OPEN;
  }

  /** Handles the response to a repair. It is not a vote; the next renewal includes this member and raises its token. */
  repaired(state: State, [m, a]: Pair, isGranted: boolean): void {
    const layout = this.#layout;
    state[layout.seat(m, a)] = isGranted ? GRANTED : NOTHING;
    this.#close(state, layout.open(m, a), REPAIR_OPEN);
    if (this.#rules.repairsAreNoVotes || !isGranted) return;
    state[layout.renewal(m, a, at(state, layout.sent(a)))] = OK;
    this.#extendIfRenewed(state, a);
  }

  /**
   * `QuorumMember.leave`: ends an attempt after a timeout, release or loss. A member with an open request gets an
   * in-doubt release, a member that granted gets a plain release, and the others get nothing. Waiting for an open
   * request first, which the real code may do, is equivalent to a delayed release.
   */
  end(state: State, a: number): void {
    const layout = this.#layout;
    const { releasesFailed, releasesSilent } = this.#rules;
    const isFailed = state[layout.phase(a)] !== HOLDING && !releasesFailed;
    state[layout.phase(a)] = isFailed ? FAILED : ENDED;
    for (const m of MEMBERS) {
      if (isFailed) continue;
      const isOpen = state[layout.open(m, a)] !== 0;
      const isGranted = state[layout.seat(m, a)] !== NOTHING;
      if (isOpen && (isGranted || releasesSilent)) state[layout.release(m, a)] = IN_DOUBT;
      else if (isGranted) state[layout.release(m, a)] = PLAIN;
    }
    this.#forget(state, a);
  }

  /** The client sends nothing more, but its requests in flight can still arrive. */
  crash(state: State, a: number): void {
    state[this.#layout.phase(a)] = CRASHED;
    this.#forget(state, a);
  }

  /** Clears the client's state for an ended attempt. Its requests stay in flight. */
  #forget(state: State, a: number): void {
    const layout = this.#layout;
    for (const field of [layout.outdated(a), layout.sent(a), layout.valid(a), layout.passed(a)]) {
      state[field] = 0;
    }
    for (const m of MEMBERS) {
      state[layout.seat(m, a)] = NOTHING;
      state[layout.open(m, a)] = 0;
      state[layout.voteToken(m, a)] = 0;
      keepRequest(state, layout.ask(m, a));
      keepRequest(state, layout.raise(m, a));
      if (layout.renewalCount > 0) keepRequest(state, layout.repair(m, a));
      // A renewal of an ended attempt can only delay the expiry, which the model allows anyway.
      for (let g = 1; g <= layout.renewalCount; g += 1) state[layout.renewal(m, a, g)] = NONE;
    }
  }

  /** If the quorum returned one token, the lease has that token. Otherwise, round two begins. */
  #endRoundOne(state: State, a: number): void {
    const layout = this.#layout;
    let largest = 0;
    let isOne = true;
    for (const m of MEMBERS) {
      if (state[layout.seat(m, a)] !== GRANTED) continue;
      const token = at(state, layout.voteToken(m, a));
      isOne = isOne && (largest === 0 || token === largest);
      largest = Math.max(largest, token);
    }
    state[layout.token(a)] = largest;
    state[layout.phase(a)] = RAISING;
    for (const m of MEMBERS) {
      if (state[layout.seat(m, a)] !== GRANTED) continue;
      if (isOne || !this.#rules.writesBack) state[layout.seat(m, a)] = CONFIRMED;
      else this.#startRaise(state, m, a);
    }
  }

  /** Handles a grant that arrives in round two. */
  #countLate(state: State, m: number, a: number): void {
    if (this.#rules.raisesLateGrants) this.#startRaise(state, m, a);
    else state[this.#layout.seat(m, a)] = CONFIRMED;
  }

  /** Raises a member's token. A member with a higher token does not vote, because it may have had a later holder. */
  #startRaise(state: State, m: number, a: number): void {
    const layout = this.#layout;
    const granted = at(state, layout.voteToken(m, a));
    const token = at(state, layout.token(a));
    if (granted < token) state[layout.raise(m, a)] = SENT;
    else if (granted > token && this.#rules.refusesSuccessors) {
      state[layout.seat(m, a)] = UNCOUNTED;
    } else state[layout.seat(m, a)] = CONFIRMED;
  }

  #winIfConfirmed(state: State, a: number): void {
    const layout = this.#layout;
    if (state[layout.phase(a)] !== RAISING) return;
    if (this.#count(state, a, CONFIRMED) < this.#rules.quorum) return;
    state[layout.phase(a)] = HOLDING;
    const token = at(state, layout.token(a));
    if (token <= at(state, TOKEN_HELD) && state[DELETION_COUNT] === 0) {
      state[VIOLATION] = TOKEN_NOT_LARGER;
    }
    state[TOKEN_HELD] = Math.max(token, at(state, TOKEN_HELD));
    for (const m of MEMBERS) this.#settleSeat(state, m, a);
    for (const other of layout.renewalCount > 0 ? layout.attempts : []) {
      if (state[layout.phase(other)] !== HOLDING || at(state, layout.token(other)) >= token)
        continue;
      state[layout.outdated(other)] = at(state, layout.sent(other)) + 1;
    }
  }

  /** Once the lease exists, only the fact of a grant matters, so late responses are processed immediately. */
  #settleSeat(state: State, m: number, a: number): void {
    const layout = this.#layout;
    const isComing = state[layout.ask(m, a)] === REPLY_IN_FLIGHT;
    if (isComing) this.#close(state, layout.open(m, a), ASK_OPEN);
    if (isComing || state[layout.seat(m, a)] !== NOTHING) state[layout.seat(m, a)] = GRANTED;
    state[layout.voteToken(m, a)] = 0;
    keepRequest(state, layout.ask(m, a));
    keepRequest(state, layout.raise(m, a));
  }

  /** If a quorum has confirmed the renewal, the deadline counts from when this round was sent. */
  #extendIfRenewed(state: State, a: number): void {
    const layout = this.#layout;
    const sent = at(state, layout.sent(a));
    if (at(state, layout.valid(a)) >= sent) return;
    let votes = 0;
    for (const m of MEMBERS) if (state[layout.renewal(m, a, sent)] === OK) votes += 1;
    if (votes < this.#rules.quorum) return;
    state[layout.valid(a)] = sent;
    const outdated = at(state, layout.outdated(a));
    if (outdated !== 0 && sent >= outdated) state[VIOLATION] = REVIVED;
  }

  #close(state: State, open: number, request: number): void {
    state[open] = at(state, open) & ~request;
  }

  #count(state: State, a: number, seat: number): number {
    let count = 0;
    for (const m of MEMBERS) if (state[this.#layout.seat(m, a)] === seat) count += 1;
    return count;
  }
}

function keepRequest(state: State, field: number): void {
  if (state[field] !== SENT && state[field] !== COPY) state[field] = NONE;
}
