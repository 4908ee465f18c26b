import * as fc from "fast-check";
import { expect, test } from "vitest";
import { rankMembers } from "../../src/built-in/quorum/contention/rank.ts";
import { createLocks, quorum } from "../../src/index.ts";
import { settled } from "../support/faulty-provider.ts";
import { at, attempt, granted, holders, releaseOf, scatter, testQuorum } from "./members.ts";

test.each([
  [3, "up"],
  [3, "down"],
  [3, "silent"],
  [5, "up"],
  [5, "down"],
] as const)(
  "exactly one of five simultaneous callers wins, with %i members of which the first is %s",
  async (memberCount, behaviour) => {
    const delays = fc.iterator(fc.integer({ min: 0, max: 20 }), {
      minLength: Number.POSITIVE_INFINITY,
    });
    const property = fc.property(delays, fc.nat(), async (stream, job) => {
      const { clock, members } = testQuorum(memberCount);
      at(members, 0).behave(behaviour);
      for (const member of members) scatter(member, clock, () => stream.next().value as number);
      const calls = Array.from({ length: 5 }, () =>
        settled(createLocks({ provider: quorum(members) }).tryAcquire(`job/${job}`)),
      );
      await clock.advance(2_000);
      const results = await Promise.all(calls);
      expect(results.flatMap(({ error }) => error ?? [])).toEqual([]);
      expect(results.filter(({ value }) => value !== undefined)).toHaveLength(1);
    });
    await fc.assert(property, { seed: 1, numRuns: 40 });
  },
);

test("if crashed clients hold two of three members, the caller fails with NO_QUORUM only when it wins the tie-breaking member", async () => {
  const results: unknown[] = [];
  for (const freeIndex of [0, 1, 2]) {
    const { clock, members, provider } = testQuorum(3);
    for (const [index, { inner }] of members.entries()) {
      if (index !== freeIndex) await granted(inner.tryAcquire(attempt(`crashed-${index}`)));
    }
    const call = settled(createLocks({ provider }).tryAcquire("a"));
    await clock.advance(3_000);
    results.push((await call).error?.code ?? "held");
    expect(await holders(members)).not.toContain(freeIndex + 1);
  }
  expect(results.toSorted()).toEqual(["NO_QUORUM", "held", "held"]);
});

test.each([0, 1, 2])("a lock held on all members but %i is refused without delay", async (free) => {
  const { members, provider } = testQuorum(3);
  for (const { inner } of members.toSpliced(free, 1)) {
    await granted(inner.tryAcquire(attempt("holder")));
  }
  expect(await createLocks({ provider }).tryAcquire("a")).toBeUndefined();
});

/** Only a majority is up. A competitor releases the second-ranked member just after an inspection, whose response takes 20 ms. */
async function splitBesideFailedMembers(memberCount: number) {
  const { clock, members, provider } = testQuorum(memberCount);
  const ranked = rankMembers("a", members).map((index) => at(members, index));
  for (const member of ranked.slice((memberCount + 1) / 2)) member.behave("down");
  const contested = at(ranked, 1);
  const { inner, inspect } = contested;
  await granted(inner.tryAcquire(attempt("loser")));
  contested.inspect = (name) => {
    const state = inspect(name);
    void inner.release(releaseOf(attempt("loser")));
    return new Promise((resolve) => clock.setTimer(20, () => resolve(state)));
  };
  return { clock, ranked, provider };
}

test("the winner of a split vote collects a released vote without waiting for an inspection", async () => {
  const { clock, provider } = await splitBesideFailedMembers(3);
  const startedAtMs = clock.monotonicMs();
  const grant = granted(provider.tryAcquire(attempt("winner")));
  const waitedMs = grant.then(() => clock.monotonicMs() - startedAtMs);
  await clock.advance(100);
  expect(await waitedMs).toBe(0);
});

test("an inspection of a member that has since voted for the attempt does not count as a competitor's vote", async () => {
  const { clock, ranked, provider } = await splitBesideFailedMembers(5);
  await granted(at(ranked, 2).inner.tryAcquire(attempt("holder")));
  const answer = provider.tryAcquire(attempt("late"));
  await clock.advance(3_000);
  // The holder may have a majority with the two members that are down.
  expect(await answer).toMatchObject({ granted: false, why: "held" });
});

/** A different competitor holds each member but the arbiter. Requests and responses of votes take `delayMs` each. */
async function splitThreeWays(delayMs: number) {
  const { clock, members, provider } = testQuorum(3);
  const contested = rankMembers("a", members)
    .slice(1)
    .map((index) => ({ member: at(members, index), request: attempt(`competitor-${index}`) }));
  for (const member of members) scatter(member, clock, () => delayMs);
  for (const { member, request } of contested) await granted(member.inner.tryAcquire(request));
  return { clock, contested, provider };
}

test("an attempt does not count its own votes as a competitor's if they overtake the inspections", async () => {
  const { clock, contested, provider } = await splitThreeWays(2);
  const answer = provider.tryAcquire(attempt("winner"));
  await clock.advance(3);
  for (const { member, request } of contested) {
    const { inner, inspect } = member;
    await inner.release(releaseOf(request));
    member.inspect = (name) =>
      new Promise((resolve) => clock.setTimer(3, () => resolve(inspect(name))));
  }
  await clock.advance(100);
  expect(await answer).toMatchObject({ granted: true });
});

test("the error of an unresolved split vote reports a member as held while it is asked again", async () => {
  const { clock, provider } = await splitThreeWays(24);
  const call = settled(createLocks({ provider }).tryAcquire("a"));
  await clock.advance(4_000);
  expect((await call).error?.message).toMatch(/no quorum \(faulty \d, faulty \d: held\)/);
});
