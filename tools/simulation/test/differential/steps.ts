import {
  type Arbitrary,
  array,
  boolean,
  constant,
  constantFrom,
  integer,
  oneof,
  option,
  record,
  shuffledSubarray,
} from "fast-check";

/** One operation on a server. Relative values are resolved when the step runs. */
export type Step =
  | OwnClaim
  | { readonly kind: "joinQueue"; readonly claim: Claim; readonly waiting: Waiting }
  | { readonly kind: "heartbeat"; readonly claims: readonly Claim[]; readonly life: Life }
  | { readonly kind: "acquireAsMember"; readonly claim: Claim; readonly ballot: Ballot }
  | { readonly kind: "join"; readonly joining: Joining }
  | { readonly kind: "release" | "releaseInDoubt"; readonly claim: Claim }
  | {
      readonly kind: "share";
      readonly claim: Claim;
      readonly share: Share;
      readonly waiting: Waiting | undefined;
    }
  | {
      readonly kind: "unshare";
      readonly claim: Claim;
      readonly share: Share;
      readonly isDoubtful: boolean;
    }
  | {
      readonly kind: "shareBeat";
      readonly claims: readonly Claim[];
      readonly share: Share;
      readonly life: Life;
    }
  | {
      readonly kind: "shareAsMember";
      readonly claim: Claim;
      readonly ballot: Ballot;
      readonly raiseTo: Counter | undefined;
    }
  | { readonly kind: "renew"; readonly claims: readonly Claim[] }
  | { readonly kind: "renewAndRaise"; readonly raises: readonly Raise[] }
  | { readonly kind: "batch" | "batchAsMember"; readonly parts: readonly Step[] }
  | { readonly kind: "inspect"; readonly name: string }
  | { readonly kind: "break"; readonly name: string; readonly incarnation: Incarnation }
  | { readonly kind: "setFence"; readonly fence: string; readonly value: Counter }
  | {
      readonly kind: "setLock";
      readonly name: string;
      readonly value: string;
      readonly ttlMs?: number;
    }
  | { readonly kind: "setMarker"; readonly value: string }
  | { readonly kind: "makeForeign" | "delete"; readonly key: string }
  | { readonly kind: "flushScripts" | "flushAll" }
  | { readonly kind: "tick"; readonly byUs: number };

type OwnClaim =
  | { readonly kind: "acquire"; readonly claim: Claim }
  | { readonly kind: "acquireUnfenced"; readonly claim: Claim };

export interface Claim {
  readonly name: string;
  readonly holder: string;
  readonly ttlMs: number;
  readonly description: string;
}

interface Share {
  readonly atMost: number;
  readonly units: number;
}

/** The arguments for joining a queue. */
export interface Waiting {
  readonly claimMs: number;
  readonly inbox: string;
  readonly life: Life;
}

export interface Life {
  readonly liveMs: number;
  readonly keepMs: number;
}

interface Ballot {
  /** Relative to the server's clock; undefined for no proposal. */
  readonly proposalUs?: number | undefined;
  /** Undefined makes the request a repair. */
  readonly slackUs: number | undefined;
  readonly fenceTtlMs: number;
  readonly marker: "last" | "other";
}

interface Joining {
  readonly fingerprint: string;
  readonly guardUs: number;
  readonly fenceTtlMs: number;
  readonly known: "none" | "last" | "first" | "strange";
  readonly runId: string;
}

interface Raise {
  readonly claim: Claim;
  readonly raiseTo: Counter;
  readonly fenceTtlMs: number;
}

type Incarnation = "any" | "last" | "nobody";

/** A token, given literally or relative to the server's clock. */
export type Counter = { readonly text: string } | { readonly fromNowUs: number };

const NAMES: readonly string[] = ["a", "b"];
/** One ID is a prefix of another, and one contains Lua pattern characters. */
const HOLDERS: readonly string[] = ["h1", "h1x", "h-2_%d"];
export const INBOXES: readonly string[] = ["in:1", "in: 2", "in:3"];

/** The TTLs differ by more than the expiry tolerance, so they cannot be confused. */
const ttlMs = constantFrom(200_000, 2_000_000, 20_000_000);
const name = constantFrom(...NAMES);
const description = constantFrom("", "worker 7", "a:b:1234567890123:c", "zweite\nZeile ü");
const claim: Arbitrary<Claim> = record({
  name,
  holder: constantFrom(...HOLDERS),
  ttlMs,
  description,
});
const fromNowUs = constantFrom(
  -3_600e6,
  -1_000_001,
  -1_000_000,
  -1,
  0,
  1,
  1_000_000,
  1_000_001,
  3_600e6,
);
const largest = Number.MAX_SAFE_INTEGER;
const counter: Arbitrary<Counter> = oneof(
  record({ fromNowUs }),
  record({
    text: constantFrom("0", "1", "41", ...[2, 1, 0].map((less) => String(largest - less))),
  }),
);
const key = constantFrom(
  ...NAMES.flatMap((each) => [
    `{${each}}`,
    `{${each}}:f`,
    `{${each}}:q`,
    `{${each}}:w`,
    `{${each}}:s`,
    ...HOLDERS.map((of) => `{${each}}:t:${of}`),
  ]),
  "fence",
  "member",
);

const ownClaiming: Arbitrary<OwnClaim> = oneof(
  record({
    kind: constant("acquire"),
    claim,
  }),
  record({ kind: constant("acquireUnfenced"), claim }),
);
const ballot = record({
  proposalUs: option(fromNowUs, { nil: undefined }),
  slackUs: constantFrom(0, 1_000_000, undefined),
  fenceTtlMs: ttlMs,
  marker: constantFrom("last", "last", "last", "other"),
});
const votingClaim = record({ kind: constant("acquireAsMember"), claim, ballot });
const claiming: Arbitrary<Step> = oneof(ownClaiming, votingClaim);
const releasing = record({ kind: constant("release"), claim });
/** Batches have several items, to check that a failing item does not shift the operands of later items. */
const together: Arbitrary<Step> = record({
  kind: constant("batch"),
  parts: array(oneof({ weight: 3, arbitrary: ownClaiming }, { weight: 2, arbitrary: releasing }), {
    minLength: 1,
    maxLength: 6,
  }),
});
/** A lifetime of 0 represents a crashed waiter. */
const life = record({ liveMs: constantFrom(0, 500_000), keepMs: ttlMs });
const waiting: Arbitrary<Step> = oneof(
  {
    weight: 2,
    arbitrary: record({
      kind: constant("joinQueue"),
      claim,
      waiting: record({ claimMs: ttlMs, inbox: constantFrom(...INBOXES), life }),
    }),
  },
  {
    weight: 1,
    arbitrary: record({
      kind: constant("heartbeat"),
      claims: array(claim, { minLength: 1, maxLength: 3 }),
      life,
    }),
  },
);
const share = constantFrom(
  { atMost: 2, units: 1 },
  { atMost: 3, units: 2 },
  { atMost: 1_000_000_000, units: 1 },
);
const joiningLine = record({ claimMs: ttlMs, inbox: constantFrom(...INBOXES), life });
const sharing: Arbitrary<Step> = oneof(
  {
    weight: 5,
    arbitrary: record({
      kind: constant("share"),
      claim,
      share,
      waiting: option(joiningLine, { nil: undefined }),
    }),
  },
  {
    weight: 4,
    arbitrary: record({
      kind: constant("shareAsMember"),
      claim,
      ballot,
      raiseTo: option(counter, { nil: undefined }),
    }),
  },
  {
    weight: 2,
    arbitrary: record({ kind: constant("unshare"), claim, share, isDoubtful: boolean() }),
  },
  {
    weight: 2,
    arbitrary: record({
      kind: constant("shareBeat"),
      claims: array(claim, { minLength: 1, maxLength: 3 }),
      share,
      life,
    }),
  },
);
const joining: Arbitrary<Step> = record({
  kind: constant("join"),
  joining: record({
    fingerprint: constantFrom("3:60000", "3:60000", "3:60000", "5:60000"),
    guardUs: constantFrom(0, 60_000_000),
    fenceTtlMs: ttlMs,
    known: constantFrom("none", "last", "first", "strange"),
    runId: constantFrom("r1", "r1", "r1", "r2"),
  }),
});
const keeping: Arbitrary<Step> = oneof(
  record({ kind: constant("renew"), claims: array(claim, { minLength: 1, maxLength: 3 }) }),
  record({
    kind: constant("renewAndRaise"),
    raises: array(record({ claim, raiseTo: counter, fenceTtlMs: oneof(constant(0), ttlMs) }), {
      minLength: 1,
      maxLength: 3,
    }),
  }),
);
const ending: Arbitrary<Step> = oneof(
  releasing,
  record({ kind: constant("releaseInDoubt"), claim }),
  // Simulates the expiry of the lock.
  record({ kind: constant("delete"), key: name.map((each) => `{${each}}`) }),
  record({ kind: constant("break"), name, incarnation: constantFrom("any", "last", "nobody") }),
);
const looking: Arbitrary<Step> = record({ kind: constant("inspect"), name });
const disturbing: Arbitrary<Step> = oneof(
  record({ kind: constant("setFence"), fence: constantFrom("fence", "{a}:f"), value: counter }),
  record(
    {
      kind: constant("setLock"),
      name,
      value: constantFrom(
        "foreign",
        "h1",
        "h1:",
        "h1:7:0000000000001:",
        "x:y:12:z",
        "~:7:0000000000001:",
        "",
      ),
      ttlMs,
    },
    { requiredKeys: ["kind", "name", "value"] },
  ),
  record({
    kind: constant("setMarker"),
    value: constantFrom("garbage", "3:60000:5", "3:60000:5:6"),
  }),
  record({
    kind: constant("makeForeign"),
    key: constantFrom("{a}", "{b}", "{a}:f", "{a}:q", "{b}:w", "{a}:s", "fence", "member"),
  }),
  record({ kind: constant("delete"), key }),
  record({ kind: constantFrom("flushScripts", "flushScripts", "flushScripts", "flushAll") }),
  record({ kind: constant("tick"), byUs: integer({ min: -300_000, max: 600_000 }) }),
);

/** Random sequences of client calls, operator commands and clock ticks. */
export const steps: Arbitrary<readonly Step[]> = array(
  oneof(
    { weight: 5, arbitrary: claiming },
    { weight: 5, arbitrary: waiting },
    { weight: 5, arbitrary: sharing },
    { weight: 3, arbitrary: together },
    { weight: 1, arbitrary: joining },
    { weight: 3, arbitrary: keeping },
    { weight: 3, arbitrary: ending },
    { weight: 1, arbitrary: looking },
    { weight: 3, arbitrary: disturbing },
  ),
  { minLength: 1, maxLength: 40, size: "max" },
);

const batchItem = oneof(
  ownClaiming,
  releasing,
  record({ kind: constant("share"), claim, share, waiting: constant(undefined) }),
  record({ kind: constant("unshare"), claim, share, isDoubtful: constant(false) }),
);
/** An item, repeated for several holders. */
const repeating = record({
  item: batchItem,
  holders: shuffledSubarray([...HOLDERS], { minLength: 1 }),
}).map(({ item, holders }) =>
  holders.map((holder) => ({ ...item, claim: { ...item.claim, holder } })),
);
const sharingTogether: Arbitrary<Step> = record({
  kind: constant("batch"),
  parts: array(repeating, { minLength: 1, maxLength: 4 }).map((items) => items.flat()),
});
/** The first item decides whether a batch restores locks, which needs a proposal in every item. */
const proposing = ballot.filter(({ proposalUs }) => proposalUs !== undefined);
const votingTogether: Arbitrary<Step> = record({
  kind: constant("batchAsMember"),
  parts: array(
    oneof(
      record({ kind: constant("acquireAsMember"), claim, ballot: proposing }),
      record({
        kind: constant("shareAsMember"),
        claim,
        ballot: proposing,
        raiseTo: constant(undefined),
      }),
    ),
    { minLength: 1, maxLength: 6 },
  ),
});

/** Batches of shared locks and of votes, between the steps that change their outcomes. */
export const batchSteps: Arbitrary<readonly Step[]> = array(
  oneof(sharingTogether, votingTogether, joining, waiting, sharing, ending, disturbing),
  { minLength: 1, maxLength: 30, size: "max" },
);
