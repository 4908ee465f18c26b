import type { Model } from "./explore.ts";
import type { ModelCase } from "./model-case.ts";
import { quorumModel } from "./quorum-model.ts";
import { RULES, type Rules } from "./rules.ts";
import { QUIET, type Scope } from "./scope.ts";

/** One member has a token from an earlier failed attempt, so the members' counters differ from the start. */
const UNEQUAL: Partial<Scope> = { fences: [1, 0, 0] };
const RESTART: Partial<Scope> = { restarts: 1 };
const DELETION: Partial<Scope> = { renewals: 1, deletions: 1 };

/** Variants that each break one rule, with bounds that are large enough to expose the defect. */
export const BROKEN_CASES: readonly ModelCase[] = [
  broken("no-write-back", "the largest token is not written back", [
    { writesBack: false },
    UNEQUAL,
  ]),
  broken("unowned-raise", "a raise does not check the holder", [
    { raisesOwnLockOnly: false },
    UNEQUAL,
  ]),
  broken("clamped-raise", "raises are clamped like proposals, and the result is not checked", [
    { raisesUnclamped: false },
    UNEQUAL,
  ]),
  broken("late-grant", "a grant that arrives in round two counts without a raise", [
    { raisesLateGrants: false },
    UNEQUAL,
  ]),
  broken("successor-votes", "a lock that is restored after a later holder counts as a vote", [
    { refusesSuccessors: false },
    DELETION,
  ]),
  broken("repair-votes", "a renewal restores a missing lock and counts it as a vote", [
    { repairsAreNoVotes: false, restoresUnlessOvertaken: false },
    DELETION,
  ]),
  broken("minority", "one grant of three is enough", [{ quorum: 1 }, {}]),
  broken("validity-late", "validity counts from the response", [{ countsFromSend: false }, {}]),
  broken("no-abstention", "a member that restarted empty votes immediately", [
    { abstains: false },
    RESTART,
  ]),
  broken("guard-below-ttl", "the restart guard is shorter than the TTL", [
    { guardOutlastsLeases: false },
    RESTART,
  ]),
  broken(
    "guard-below-clocks",
    "the restart guard is shorter than the clock skew and the proposal slack",
    [{ guardOutlastsClocks: false }, RESTART],
  ),
  broken("unverified-vote", "an acquire that was sent before a restart is executed after it", [
    { votesAreVerified: false },
    RESTART,
  ]),
  broken("no-tombstone", "a release in doubt leaves no tombstone", [
    { leavesTombstones: false },
    {},
  ]),
  broken("doubt-forgotten", "a renewal resolves an acquire that has an unknown outcome", [
    { doubtStands: false },
    { renewals: 1, copies: 1 },
  ]),
  broken("silent-kept", "members that did not respond are not released", [
    { releasesSilent: false },
    {},
  ]),
  broken("residue", "failed attempts are not released and never expire", [
    { releasesFailed: false },
    {},
  ]),
  broken("unowned-release", "a release does not check the holder", [
    { releasesOwnLockOnly: false },
    { attempts: 3, proposesAhead: false },
  ]),
];

type Break = readonly [rules: Partial<Rules>, scope: Partial<Scope>];

function broken(id: string, title: string, [rules, scope]: Break): ModelCase {
  const model = (): Model => quorumModel({ ...QUIET, ...scope }, { ...RULES, ...rules });
  return { id, title, isBroken: true, model };
}
