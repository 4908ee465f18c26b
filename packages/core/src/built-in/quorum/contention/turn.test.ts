import { expect, test } from "vitest";
import type { TurnQueue } from "../../../provider/membership.ts";
import type {
  Grant,
  ReleaseRequest,
  RenewOutcome,
  RenewRequest,
} from "../../../provider/provider.ts";
import { manualClock } from "../../../time/manual-clock.ts";
import { memory } from "../../memory/memory-provider.ts";
import { MemberTurnQueue } from "../members/member-turn-queue.ts";
import { type QuorumSettings, resolveQuorum } from "../quorum-options.ts";
import { TURN_MS_MAX, Turn } from "./turn.ts";

const REQUEST = { name: "a", holderId: "mine", mode: "exclusive", renewable: true } as const;

/** Takes a 1,000 ms turn on a memory provider that counts releases and renewals. */
async function taken(grantOf: (grant: Grant) => Grant = (grant) => grant) {
  const clock = manualClock();
  const provider = memory({ clock });
  const settings: QuorumSettings = resolveQuorum([provider], {});
  const releases: ReleaseRequest[] = [];
  const renewals: RenewRequest[] = [];
  const answers: { renew?: () => Promise<readonly RenewOutcome[]> } = {};
  const queue: TurnQueue = {
    ...provider,
    enqueue: (request) => provider.enqueue?.(request) ?? Promise.reject(new Error("no queue")),
    release(request) {
      releases.push(request);
      return provider.release(request);
    },
    renew(requests) {
      renewals.push(...requests);
      return answers.renew?.() ?? provider.renew(requests);
    },
  };
  const { signal } = new AbortController();
  const grant = await queue.enqueue({ ...REQUEST, ttlMs: 1_000, signal });
  if (!grant.granted) throw new Error("not granted");
  const turn = new Turn(new MemberTurnQueue(queue, settings), settings, grantOf(grant));
  const isHeld = async (): Promise<boolean> => (await provider.inspect?.("a"))?.held === true;
  return { clock, turn, releases, renewals, answers, isHeld };
}

test("a turn in the lead member's queue lasts at most three seconds", () => {
  expect(TURN_MS_MAX).toBe(3_000);
});

test("a queue turn reports isAtOnce only if the member granted it without a wait", async () => {
  expect((await taken(({ isAtOnce: _, ...grant }) => grant)).turn.isAtOnce).toBe(false);
  expect((await taken((grant) => ({ ...grant, isAtOnce: true }))).turn.isAtOnce).toBe(true);
});

test("a queue turn expires after its validity, counted from the send time", async () => {
  const { clock, turn } = await taken((grant) => ({ ...grant, validMs: 800 }));
  await clock.advance(799);
  expect(turn.isOver).toBe(false);
  await clock.advance(1);
  expect(turn.isOver).toBe(true);
});

test("a granted queue turn gets exactly one normal release", async () => {
  const { clock, turn, releases, isHeld } = await taken();
  turn.release();
  expect(turn.isOver).toBe(true);
  turn.release();
  await clock.advance(0);
  expect(releases).toEqual([{ name: "a", holderId: "mine", ttlMs: 1_000, inDoubt: false }]);
  expect(await isHeld()).toBe(false);
});

test("an expired queue turn is not released, because another client may hold it", async () => {
  const { clock, turn, releases } = await taken();
  await clock.advance(1_000);
  turn.release();
  expect(releases).toEqual([]);
});

test("a queue turn is renewed once a third of its TTL has passed", async () => {
  const { clock, turn, renewals } = await taken();
  await clock.advance(333);
  turn.keep();
  expect(renewals).toEqual([]);
  await clock.advance(1);
  turn.keep();
  await clock.advance(0);
  expect(renewals).toEqual([{ name: "a", holderId: "mine", ttlMs: 1_000 }]);
  await clock.advance(999);
  expect(turn.isOver).toBe(false);
  await clock.advance(1);
  expect(turn.isOver).toBe(true);
});

test("a queue turn ends if its renewal reports a loss, and is unchanged by an empty response", async () => {
  for (const [outcomes, isOver] of [
    [[{ status: "lost", why: "gone" }], true],
    [[{ status: "unknown", cause: undefined }], false],
    [[], false],
  ] as const) {
    const { clock, turn, answers } = await taken();
    answers.renew = async () => outcomes;
    await clock.advance(600);
    turn.keep();
    await clock.advance(0);
    expect(turn.isOver).toBe(isOver);
    await clock.advance(400);
    expect(turn.isOver).toBe(true);
  }
});

test("a late renewal response does not revive a released queue turn", async () => {
  const { clock, turn, answers } = await taken();
  const renewed: RenewOutcome = {
    status: "renewed",
    sentAtMs: 600,
    validMs: 1_000,
    fencingToken: undefined,
  };
  let answer: (outcomes: readonly RenewOutcome[]) => void = () => undefined;
  answers.renew = () => new Promise((resolve) => (answer = resolve));
  await clock.advance(600);
  turn.keep();
  turn.release();
  answer([renewed]);
  await clock.advance(0);
  expect(turn.isOver).toBe(true);
});
