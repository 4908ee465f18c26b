import type { Action, State } from "./explore.ts";
import {
  at,
  CRASH_COUNT,
  DELETION_COUNT,
  FAILED,
  HOLDING,
  type Layout,
  MEMBERS,
  RESTART_COUNT,
  UNSTARTED,
} from "./layout.ts";
import { largestToken } from "./member-steps.ts";
import type { Parts } from "./message-actions.ts";

/** The actions other than message delivery: client decisions, expiry and member faults. */
export function eventActions(parts: Parts): Action[] {
  return [
    ...parts.layout.attempts.flatMap((a) => [
      begins(parts, a, false),
      ...(parts.scope.proposesAhead ? [begins(parts, a, true)] : []),
      givesUp(parts, a),
      releases(parts, a),
      deadlinePasses(parts, a),
      ...(parts.scope.renewals > 0 ? [renews(parts, a)] : []),
      ...(parts.scope.crashes > 0 ? [crashes(parts, a)] : []),
    ]),
    ...MEMBERS.flatMap((m) => [
      lockExpires(parts, m),
      ...(parts.scope.restarts > 0 ? [restarts(parts, m), guardEnds(parts, m)] : []),
      ...(parts.scope.deletions > 0 ? [lockIsDeleted(parts, m)] : []),
    ]),
  ];
}

/** The actions that only need time to pass. */
export function timeActions(parts: Parts): Action[] {
  return MEMBERS.flatMap((m) => [lockExpires(parts, m), guardEnds(parts, m)]);
}

/**
 * Starts an attempt. Clocks differ, so its proposal can be below or above all tokens. Attempts are interchangeable, so
 * they start in index order.
 */
function begins({ layout, client }: Parts, a: number, isAhead: boolean): Action {
  return {
    apply(state) {
      if (state[layout.phase(a)] !== UNSTARTED) return false;
      if (a > 0 && state[layout.phase(a - 1)] === UNSTARTED) return false;
      client.ask(state, a, isAhead ? largestProposal(state, layout) + 1 : 0);
      return true;
    },
    describe: ({ after, names }) =>
      `${names.clients[a]} sends an acquire to all members, ` +
      (isAhead ? `proposing ${at(after, layout.proposal(a))}` : "with a clock that is behind"),
  };
}

function largestProposal(state: State, layout: Layout): number {
  const proposals = layout.attempts.map((a) => at(state, layout.proposal(a)));
  return Math.max(largestToken(state, layout), ...proposals);
}

/** The attempt times out, is aborted or cannot reach a quorum. */
function givesUp({ layout, client }: Parts, a: number): Action {
  return {
    apply(state) {
      if (!client.isActive(state, a) || state[layout.phase(a)] === HOLDING) return false;
      client.end(state, a);
      return true;
    },
    describe: ({ names }) => `${names.clients[a]} gives up and releases its votes`,
  };
}

function releases({ layout, client }: Parts, a: number): Action {
  return {
    apply(state) {
      if (state[layout.phase(a)] !== HOLDING) return false;
      client.end(state, a);
      return true;
    },
    describe: ({ names }) => `${names.clients[a]} releases`,
  };
}

/** The deadline of the acquire, or of the next renewal, passes. The lease ends if that was its current deadline. */
function deadlinePasses({ layout, client }: Parts, a: number): Action {
  return {
    apply(state) {
      const passed = at(state, layout.passed(a)) + 1;
      if (!client.isActive(state, a)) return false;
      state[layout.passed(a)] = passed;
      if (passed > at(state, layout.valid(a))) client.end(state, a);
      return true;
    },
    describe: ({ before, after, names }) => {
      const which = at(before, layout.passed(a));
      const text = `the deadline of ${names.clients[a]}'s ${which === 0 ? "acquire" : `renewal ${which}`} passes`;
      return client.isActive(after, a) ? text : `${text}, and it releases its votes`;
    },
  };
}

function renews({ layout, client, scope }: Parts, a: number): Action {
  return {
    apply(state) {
      if (state[layout.phase(a)] !== HOLDING || at(state, layout.sent(a)) >= scope.renewals) {
        return false;
      }
      client.renew(state, a);
      return true;
    },
    describe: ({ after, names }) =>
      `${names.clients[a]} sends renewal ${at(after, layout.sent(a))}`,
  };
}

function crashes({ client, scope }: Parts, a: number): Action {
  return {
    apply(state) {
      if (!client.isActive(state, a) || at(state, CRASH_COUNT) >= scope.crashes) return false;
      state[CRASH_COUNT] = at(state, CRASH_COUNT) + 1;
      client.crash(state, a);
      return true;
    },
    describe: ({ names }) => `${names.clients[a]} crashes`,
  };
}

/**
 * A member keeps a lock for one TTL from receipt, so the lock outlives every deadline that counts from an earlier send.
 * The lock of an ended attempt can expire at any time.
 */
function lockExpires({ layout, rules, client, member }: Parts, m: number): Action {
  return {
    apply(state) {
      const a = at(state, layout.holder(m)) - 1;
      if (a < 0 || state[layout.phase(a)] === FAILED) return false;
      const isRelied = client.isActive(state, a) && rules.countsFromSend;
      if (isRelied && at(state, layout.passed(a)) <= at(state, layout.lockSent(m))) return false;
      member.freeLock(state, m);
      return true;
    },
    describe: ({ before, names }) =>
      `${names.clients[at(before, layout.holder(m)) - 1]}'s lock at ${names.members[m]} expires`,
  };
}

/** The member loses its data, and abstains until all earlier deadlines have passed. */
function restarts({ layout, rules, client, member, scope }: Parts, m: number): Action {
  return {
    apply(state) {
      if (at(state, RESTART_COUNT) >= scope.restarts) return false;
      state[RESTART_COUNT] = at(state, RESTART_COUNT) + 1;
      member.restart(state, m);
      if (!rules.abstains) return true;
      state[layout.guard(m)] = 1;
      for (const a of layout.attempts) {
        const isOpen = client.isActive(state, a);
        const isGuarded = isOpen && rules.guardOutlastsLeases;
        state[layout.guarded(m, a)] = isGuarded ? at(state, layout.sent(a)) + 1 : 0;
      }
      return true;
    },
    describe: ({ names }) => `${names.members[m]} restarts empty`,
  };
}

/** `restartGuardMs` is at least the longest TTL plus its drift. */
function guardEnds({ layout, client }: Parts, m: number): Action {
  return {
    apply(state) {
      if (state[layout.guard(m)] === 0) return false;
      for (const a of layout.attempts) {
        const isOpen = at(state, layout.guarded(m, a)) > at(state, layout.passed(a));
        if (isOpen && client.isActive(state, a)) return false;
      }
      state[layout.guard(m)] = 0;
      return true;
    },
    describe: ({ names }) => `${names.members[m]} votes again`,
  };
}

function lockIsDeleted({ layout, member, scope }: Parts, m: number): Action {
  return {
    apply(state) {
      if (state[layout.holder(m)] === 0 || at(state, DELETION_COUNT) >= scope.deletions) {
        return false;
      }
      state[DELETION_COUNT] = at(state, DELETION_COUNT) + 1;
      member.freeLock(state, m);
      return true;
    },
    describe: ({ before, names }) =>
      `${names.clients[at(before, layout.holder(m)) - 1]}'s lock at ${names.members[m]} is deleted`,
  };
}
