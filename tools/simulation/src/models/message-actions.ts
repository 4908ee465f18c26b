import type { ClientSteps } from "./client-steps.ts";
import type { Action } from "./explore.ts";
import {
  ACQUIRING,
  at,
  COPY,
  COPY_COUNT,
  HOLDING,
  IN_DOUBT,
  type Layout,
  LOST,
  MEMBERS,
  NONE,
  NOTHING,
  PLAIN,
  RAISING,
  REPLY_IN_FLIGHT,
  SENT,
  TOMBSTONED,
} from "./layout.ts";
import type { MemberSteps, Pair } from "./member-steps.ts";
import type { Rules } from "./rules.ts";
import type { Scope } from "./scope.ts";
import { conclusion, lockAt } from "./step-descriptions.ts";

/** The parts of the quorum model that actions use. */
export interface Parts {
  readonly scope: Scope;
  readonly rules: Rules;
  readonly layout: Layout;
  readonly client: ClientSteps;
  readonly member: MemberSteps;
}

/**
 * The deliveries of an attempt's requests and responses, which can be delayed, reordered or lost. Some responses only
 * restrict the client: a refusal, a missing lock, or a grant after the lease began. These are delivered immediately,
 * because delaying them enables no new behavior.
 */
export function messageActions(parts: Parts, a: number): Action[] {
  return MEMBERS.flatMap((m) => {
    const pair = [m, a] as const;
    return [
      acquireArrives(parts, pair),
      ...(parts.scope.copies > 0 ? [acquireIsResent(parts, pair)] : []),
      grantIsReceived(parts, pair),
      refusalIsRetried(parts, pair),
      raiseArrives(parts, pair),
      raiseIsConfirmed(parts, pair),
      releaseArrives(parts, pair),
      ...(parts.scope.renewals > 0 ? renewalActions(parts, pair) : []),
    ];
  });
}

function acquireArrives({ layout, client, member }: Parts, pair: Pair): Action {
  const [m, a] = pair;
  const ask = layout.ask(m, a);
  return {
    apply(state) {
      const isCopy = state[ask] === COPY;
      if (state[ask] !== SENT && !isCopy) return false;
      const isGranted = member.acquire(state, pair, at(state, layout.proposal(a)));
      state[ask] = NONE;
      if (isCopy || !client.isActive(state, a)) return true;
      if (!isGranted) client.refused(state, pair);
      else if (state[layout.phase(a)] === HOLDING) client.granted(state, pair);
      else {
        state[ask] = REPLY_IN_FLIGHT;
        state[layout.voteToken(m, a)] = at(state, layout.lockToken(m));
      }
      return true;
    },
    describe: (step) => {
      const what = step.before[ask] === COPY ? "copied acquire" : "acquire";
      return `${step.names.clients[a]}'s ${what} reaches ${step.names.members[m]}: ${lockAt(layout, m, step)}`;
    },
  };
}

/** The connection breaks after the acquire was applied, and the driver resends it. */
function acquireIsResent({ layout, member, scope }: Parts, pair: Pair): Action {
  const [m, a] = pair;
  const ask = layout.ask(m, a);
  return {
    apply(state) {
      if (state[ask] !== SENT || at(state, COPY_COUNT) >= scope.copies) return false;
      member.acquire(state, pair, at(state, layout.proposal(a)));
      state[ask] = COPY;
      state[COPY_COUNT] = at(state, COPY_COUNT) + 1;
      return true;
    },
    describe: (step) =>
      `${step.names.clients[a]}'s acquire reaches ${step.names.members[m]}: ` +
      `${lockAt(layout, m, step)}; the connection breaks and a copy is sent`,
  };
}

function grantIsReceived({ layout, client }: Parts, pair: Pair): Action {
  const [m, a] = pair;
  const ask = layout.ask(m, a);
  return {
    apply(state) {
      if (state[ask] !== REPLY_IN_FLIGHT) return false;
      state[ask] = NONE;
      client.granted(state, pair);
      return true;
    },
    describe: (step) =>
      `${step.names.clients[a]} learns that ${step.names.members[m]} granted` +
      conclusion(layout, pair, step),
  };
}

/**
 * Models a retry after a refusal, and members that are contacted after the lead member. The request keeps its holder ID
 * and proposal.
 */
function refusalIsRetried({ layout, client }: Parts, pair: Pair): Action {
  const [m, a] = pair;
  return {
    apply(state) {
      const isRefused = state[layout.seat(m, a)] === NOTHING && state[layout.open(m, a)] === 0;
      if (state[layout.phase(a)] !== ACQUIRING || !isRefused) return false;
      if (state[layout.guard(m)] === 1) return false;
      client.askMember(state, pair);
      return true;
    },
    describe: ({ names }) => `${names.clients[a]} retries on ${names.members[m]}`,
  };
}

function raiseArrives({ layout, member, rules }: Parts, pair: Pair): Action {
  const [m, a] = pair;
  const raise = layout.raise(m, a);
  return {
    apply(state) {
      if (state[raise] !== SENT) return false;
      const isFound = member.raise(state, pair);
      const isRaised = isFound && state[layout.lockToken(m)] === state[layout.token(a)];
      // In the variant with clamped raises, the client accepts a success without checking the token.
      const isVote = isRaised || (isFound && !rules.raisesUnclamped);
      state[raise] = isVote && state[layout.phase(a)] === RAISING ? REPLY_IN_FLIGHT : NONE;
      return true;
    },
    describe: (step) =>
      `${step.names.clients[a]}'s raise to ${at(step.before, layout.token(a))} ` +
      `reaches ${step.names.members[m]}: ${lockAt(layout, m, step)}`,
  };
}

function raiseIsConfirmed({ layout, client }: Parts, pair: Pair): Action {
  const [m, a] = pair;
  const raise = layout.raise(m, a);
  return {
    apply(state) {
      if (state[raise] !== REPLY_IN_FLIGHT) return false;
      state[raise] = NONE;
      client.raised(state, pair);
      return true;
    },
    describe: (step) =>
      `${step.names.clients[a]} learns that ${step.names.members[m]} raised` +
      conclusion(layout, pair, step),
  };
}

function releaseArrives({ layout, member }: Parts, pair: Pair): Action {
  const [m, a] = pair;
  const release = layout.release(m, a);
  return {
    apply(state) {
      if (state[release] !== PLAIN && state[release] !== IN_DOUBT) return false;
      member.release(state, pair, state[release] === IN_DOUBT);
      return true;
    },
    describe: ({ after, names }) => {
      const what = after[release] === TOMBSTONED ? "release in doubt" : "release";
      return `${names.clients[a]}'s ${what} reaches ${names.members[m]}`;
    },
  };
}

function renewalActions(parts: Parts, pair: Pair): Action[] {
  const rounds = Array.from({ length: parts.scope.renewals }, (_, index) => index + 1);
  return [
    ...rounds.map((g) => renewalArrives(parts, pair, g)),
    ...rounds.map((g) => renewalIsConfirmed(parts, pair, g)),
    repairIsSent(parts, pair),
    repairArrives(parts, pair),
  ];
}

function renewalArrives({ layout, rules, member }: Parts, pair: Pair, g: number): Action {
  const [m, a] = pair;
  const renewal = layout.renewal(m, a, g);
  return {
    apply(state) {
      if (state[renewal] !== SENT) return false;
      // A renewal also raises the member to the lease's token, so all votes are equivalent.
      const isFound = member.raise(state, pair);
      // A token above the lease's shows that the member has had a later holder.
      const wasSucceeded = at(state, layout.lockToken(m)) > at(state, layout.token(a)) + 1;
      if (state[layout.sent(a)] !== g) state[renewal] = NONE;
      else if (!isFound) state[renewal] = LOST;
      else state[renewal] = wasSucceeded && rules.refusesSuccessors ? NONE : REPLY_IN_FLIGHT;
      return true;
    },
    describe: (step) =>
      `${step.names.clients[a]}'s renewal ${g} reaches ${step.names.members[m]}: ` +
      lockAt(layout, m, step),
  };
}

function renewalIsConfirmed({ layout, client }: Parts, pair: Pair, g: number): Action {
  const [m, a] = pair;
  const renewal = layout.renewal(m, a, g);
  return {
    apply(state) {
      if (state[renewal] !== REPLY_IN_FLIGHT) return false;
      client.renewed(state, pair);
      return true;
    },
    describe: (step) =>
      `${step.names.clients[a]} learns that ${step.names.members[m]} renewed` +
      conclusion(layout, pair, step),
  };
}

/** A repair requires that a majority has renewed, and that no other repair is in flight. */
function repairIsSent({ layout, rules, client }: Parts, pair: Pair): Action {
  const [m, a] = pair;
  return {
    apply(state) {
      const sent = at(state, layout.sent(a));
      if (state[layout.phase(a)] !== HOLDING || sent === 0) return false;
      if (state[layout.renewal(m, a, sent)] !== LOST || state[layout.repair(m, a)] !== NONE)
        return false;
      if (rules.repairsAreNoVotes && state[layout.valid(a)] !== sent) return false;
      client.repair(state, pair);
      return true;
    },
    describe: ({ names }) => `${names.clients[a]} repairs its lock at ${names.members[m]}`,
  };
}

function repairArrives({ layout, client, member }: Parts, pair: Pair): Action {
  const [m, a] = pair;
  const repair = layout.repair(m, a);
  return {
    apply(state) {
      if (state[repair] !== SENT) return false;
      const isGranted = member.restore(state, pair);
      state[repair] = NONE;
      if (client.isActive(state, a)) client.repaired(state, pair, isGranted);
      return true;
    },
    describe: (step) =>
      `${step.names.clients[a]}'s repair reaches ${step.names.members[m]}: ` +
      lockAt(layout, m, step) +
      conclusion(layout, pair, step),
  };
}
