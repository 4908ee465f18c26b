import { getEventListeners } from "node:events";
import { expect, test } from "vitest";
import { LockError } from "../../src/index.ts";
import { settled } from "../support/faulty-provider.ts";
import {
  at,
  attempt,
  type Behaviour,
  type FaultyMember,
  granted,
  holders,
  releaseOf,
  releasesOf,
  type TestQuorum,
  testQuorum,
} from "./members.ts";

/** Another client holds the lock on two of three members, so every attempt fails. */
async function losing(): Promise<TestQuorum & { readonly first: FaultyMember }> {
  const made = testQuorum(3, { memberTimeoutMs: 40 });
  for (const member of made.members.slice(1)) {
    await granted(member.inner.tryAcquire(attempt("another")));
  }
  return { ...made, first: at(made.members, 0) };
}

const TOLD: readonly [Behaviour, string][] = [
  ["up", "plain"],
  ["down", ""],
  ["cut", "doubt"],
  ["mute", "doubt"],
  ["silent", "doubt"],
  ["stopped", "doubt"],
];

test.each(TOLD)(
  "G-06 after a failed attempt, a member that is %s receives: %j",
  async (behaviour, told) => {
    const { clock, members, first, provider } = await losing();
    first.behave(behaviour);
    const answer = provider.tryAcquire(attempt("mine"));
    await clock.advance(0);
    expect(await answer).toMatchObject({ granted: false });
    // A release with no result after one second is resent as an in-doubt release.
    await clock.advance(2_500);
    const [releases, ...others] = releasesOf(members, "mine");
    // The other members refused, so they have nothing to release.
    expect(others).toEqual(["", ""]);
    if (told === "doubt") expect(releases).toMatch(/doubt/);
    else expect(releases).toBe(told);
    first.resume();
    await clock.advance(2_000);
    expect(await holders([first])).toEqual([]);
  },
);

test("G-06 releases are retried on members that granted without responding", async () => {
  const { clock, members, provider } = testQuorum(3, { memberTimeoutMs: 40 });
  for (const member of members) {
    member.behave("mute");
    member.behave("silent", "release");
  }
  const answer = provider.tryAcquire(attempt("mine"));
  await clock.advance(40);
  expect(await answer).toMatchObject({ granted: false, why: "no-quorum" });
  expect(await holders(members)).toEqual([1, 2, 3]);
  for (const member of members) member.behave("up");
  await clock.advance(2_500);
  expect(await holders(members)).toEqual([]);
});

test("G-06 a request that arrives after its in-doubt release leaves no orphaned lock", async () => {
  const { clock, members, provider } = testQuorum(3, { memberTimeoutMs: 40 });
  const late: (() => unknown)[] = [];
  for (const member of members) {
    member.faults.acquire = (_, real) => {
      late.push(real);
      return new Promise(() => undefined);
    };
  }
  const answer = provider.tryAcquire(attempt("mine"));
  await clock.advance(40);
  expect(await answer).toMatchObject({ why: "no-quorum" });
  await clock.advance(0);
  for (const arrive of late) await settled(Promise.resolve().then(arrive));
  expect(late).toHaveLength(3);
  expect(await holders(members)).toEqual([]);
});

test("G-09 keys left by the previous attempt do not block the next attempt", async () => {
  const { clock, members, provider } = testQuorum(3);
  for (const member of members.slice(1)) member.behave("down");
  for (const holderId of ["one", "two", "three"]) {
    expect(await provider.tryAcquire(attempt(holderId))).toMatchObject({ why: "no-quorum" });
    await clock.advance(0);
    expect(await holders(members)).toEqual([]);
  }
  for (const member of members) member.behave("up");
  await granted(provider.tryAcquire(attempt("four")));
});

test("G-09 a grant that arrives after the attempt has failed is released", async () => {
  const { clock, members, provider } = testQuorum(5, { memberTimeoutMs: 40 });
  for (const member of members.slice(0, 2)) member.behave("stopped");
  for (const member of members.slice(2)) member.behave("down");
  expect(await provider.tryAcquire(attempt("mine"))).toMatchObject({ why: "no-quorum" });
  for (const member of members.slice(0, 2)) member.resume();
  await clock.advance(2_500);
  expect(await holders(members)).toEqual([]);
});

test("G-06 a release is normal on members that granted, and in doubt on members that may have", async () => {
  const { clock, members, provider } = testQuorum(5);
  at(members, 1).behave("silent");
  at(members, 2).behave("down");
  const mine = attempt("mine");
  await granted(provider.tryAcquire(mine));
  expect(await provider.release(releaseOf(mine))).toBe("released");
  await clock.advance(2_500);
  const [first, silent, ...rest] = releasesOf(members, "mine");
  expect([first, ...rest]).toEqual(["plain", "", "plain", "plain"]);
  expect(silent).toMatch(/doubt/);
  expect(await holders(members)).toEqual([]);
});

test("G-10 a release resolves with the majority and continues on the other members", async () => {
  const { clock, members, provider } = testQuorum(3);
  const mine = attempt("mine");
  await granted(provider.tryAcquire(mine));
  at(members, 2).behave("stopped");
  expect(await provider.release(releaseOf(mine))).toBe("released");
  expect([clock.monotonicMs(), await holders(members)]).toEqual([0, [3]]);
  at(members, 2).resume();
  await clock.advance(0);
  expect(await holders(members)).toEqual([]);
});

test("G-06 an in-doubt release waits for every member that may hold the lock", async () => {
  const { clock, members, provider } = testQuorum(3);
  const mine = attempt("mine");
  await granted(provider.tryAcquire(mine));
  at(members, 2).behave("stopped");
  let outcome: unknown;
  void provider.release(releaseOf(mine, true)).then((said) => {
    outcome = said;
  });
  await clock.advance(500);
  expect(outcome).toBeUndefined();
  at(members, 2).resume();
  await clock.advance(0);
  expect(outcome).toBe("released");
  expect(releasesOf(members, "mine")).toEqual(["doubt", "doubt", "doubt"]);
});

test("G-10 a release is absent if no majority held the lock, and unknown after a TTL without responses", async () => {
  const { clock, members, provider } = testQuorum(3);
  const mine = attempt("mine");
  await granted(provider.tryAcquire(mine));
  for (const member of members.slice(1)) await member.breakLock("a", { incarnation: "any" });
  expect(await provider.release(releaseOf(mine))).toBe("absent");
  const next = attempt("next");
  await granted(provider.tryAcquire(next));
  for (const member of members.slice(1)) member.behave("silent");
  const outcome = provider.release(releaseOf(next));
  // The TTL, plus the longest delay before the last release, plus the 1,125 ms that this release may take.
  await clock.advance(12_200);
  expect(await outcome).toBe("unknown");
});

test("G-10 concurrent releases share one request, and a release after an unknown outcome is sent again", async () => {
  const { clock, members, provider } = testQuorum(3);
  const mine = attempt("mine", { ttlMs: 5_000 });
  await granted(provider.tryAcquire(mine));
  for (const member of members) member.behave("stopped");
  const both = Promise.all([provider.release(releaseOf(mine)), provider.release(releaseOf(mine))]);
  await clock.advance(0);
  expect(releasesOf(members, "mine")).toEqual(["plain", "plain", "plain"]);
  for (const member of members) member.resume();
  expect(await both).toEqual(["released", "released"]);
  const next = attempt("next", { ttlMs: 5_000 });
  await granted(provider.tryAcquire(next));
  for (const member of members) member.behave("silent");
  const unknown = provider.release(releaseOf(next));
  await clock.advance(8_000);
  expect(await unknown).toBe("unknown");
  for (const member of members) member.behave("up");
  expect(await provider.release(releaseOf(next))).toBe("absent");
});

/** Starts an attempt, and abandons it as core does when `until` completes. */
async function leave(
  { clock, members, provider }: TestQuorum,
  until: () => Promise<void>,
): Promise<LockError | undefined> {
  const controller = new AbortController();
  const mine = attempt("mine", { signal: controller.signal });
  const answer = settled(provider.tryAcquire(mine));
  await until();
  const reason = new LockError("ABORTED", "the caller has left");
  controller.abort(reason);
  const { error } = await answer;
  const release = provider.release(releaseOf(mine, true));
  for (const member of members) member.resume();
  await clock.advance(3_000);
  await release;
  expect(getEventListeners(controller.signal, "abort")).toHaveLength(0);
  expect(await holders(members)).toEqual([]);
  expect(clock.pendingTimers).toBe(0);
  return error;
}

test("G-09 an abort before the first request sends nothing", async () => {
  const { members, provider } = testQuorum(3);
  const attempted = provider.tryAcquire(attempt("mine", { signal: AbortSignal.abort() }));
  const { error } = await settled(attempted);
  expect([error?.code, error?.outcome]).toEqual(["ABORTED", "not-applied"]);
  expect(members.flatMap(({ joins, acquires }) => [...joins, ...acquires])).toEqual([]);
});

test("G-09 an attempt aborted during the member handshake sends no request", async () => {
  const made = testQuorum(3);
  for (const member of made.members) {
    member.joining = () => new Promise((resolve) => made.clock.setTimer(100, resolve));
  }
  const error = await leave(made, () => made.clock.advance(50));
  expect([error?.code, error?.outcome]).toEqual(["ABORTED", "not-applied"]);
  expect(made.members.flatMap(({ acquires }) => acquires)).toEqual([]);
});

test.each(["stopped", "mute", "cut", "down", "silent"] as const)(
  "G-09 abort in flight leaves nothing on members that are %s",
  async (behaviour) => {
    const made = testQuorum(3);
    for (const member of made.members.slice(1)) member.behave(behaviour);
    if (behaviour === "cut" || behaviour === "down") at(made.members, 0).behave("stopped");
    const isOver = behaviour === "cut" || behaviour === "down";
    const error = await leave(made, () => made.clock.advance(0));
    expect(error?.code).toBe(isOver ? undefined : "ABORTED");
  },
);

test("G-09 abort between round one and round two leaves nothing", async () => {
  const made = testQuorum(3);
  const old = attempt("old", { proposal: 10n ** 18n });
  await granted(made.provider.tryAcquire(attempt("warm up")));
  await made.provider.release(releaseOf(attempt("warm up")));
  const ahead = at(made.members, 0);
  await granted(ahead.inner.tryAcquire(old));
  await ahead.inner.release(releaseOf(old));
  for (const member of made.members) member.behave("silent", "renew");
  const error = await leave(made, async () => {
    await made.clock.advance(0);
    expect(await holders(made.members)).toEqual([1, 2, 3]);
  });
  expect(error?.code).toBe("ABORTED");
  expect(made.members.flatMap(({ renewals }) => renewals)).toHaveLength(2);
});

test("G-09 an abort after the grant does not release the lock", async () => {
  const { members, provider } = testQuorum(3);
  const controller = new AbortController();
  const mine = attempt("mine", { signal: controller.signal });
  await granted(provider.tryAcquire(mine));
  controller.abort();
  expect(await holders(members)).toEqual([1, 2, 3]);
  expect(getEventListeners(controller.signal, "abort")).toHaveLength(0);
});

test("G-09 a release during a running attempt ends it and leaves nothing", async () => {
  const { clock, members, provider } = testQuorum(3);
  for (const member of members) member.behave("stopped");
  const mine = attempt("mine");
  const answer = settled(provider.tryAcquire(mine));
  await clock.advance(0);
  const release = provider.release(releaseOf(mine));
  for (const member of members) member.resume();
  await clock.advance(0);
  expect((await answer).error?.code).toBe("ABORTED");
  expect(await release).toBe("released");
  // The members responded while the release was waiting, so the outcome is known.
  expect(releasesOf(members, "mine")).toEqual(["plain", "plain", "plain"]);
  expect(await holders(members)).toEqual([]);
  await clock.advance(20_000);
  expect(clock.pendingTimers).toBe(0);
});

test("G-12 close waits one second for unknown outcomes, then closes every member", async () => {
  const { clock, members, provider } = testQuorum(3);
  const mine = attempt("mine");
  await granted(provider.tryAcquire(mine));
  for (const member of members) member.behave("silent");
  void provider.release(releaseOf(mine, true));
  let isClosed = false;
  const closing = provider[Symbol.asyncDispose]().then(() => {
    isClosed = true;
  });
  await clock.advance(999);
  expect(isClosed).toBe(false);
  await clock.advance(1);
  await closing;
  expect(clock.pendingTimers).toBe(0);
  for (const member of members) {
    expect((await settled(Promise.resolve(member.inner.tryAcquire(mine)))).error?.code).toBe(
      "PROVIDER_CLOSED",
    );
  }
});

test("G-06 leftovers on a slow member do not cause the next attempt to be refused", async () => {
  const { clock, members, provider } = testQuorum(3);
  await granted(provider.tryAcquire(attempt("warm")));
  await provider.release(releaseOf(attempt("warm")));
  const slow = at(members, 0);
  slow.behave("stopped");
  await granted(provider.tryAcquire(attempt("first")));
  expect(await provider.release(releaseOf(attempt("first")))).toBe("released");
  // The release waits for the acquire's response, and the next attempt waits for the release.
  expect(releasesOf([slow], "first")).toEqual([""]);
  const next = provider.tryAcquire(attempt("next"));
  const asked = slow.acquires.length;
  slow.resume();
  await granted(next);
  await clock.advance(0);
  expect([releasesOf([slow], "first"), slow.acquires.length]).toEqual([["plain"], asked + 1]);
  await clock.advance(0);
  expect(await holders(members)).toEqual([1, 2, 3]);
});

test("G-12 close waits for a release in flight on a slow member", async () => {
  const { clock, members, provider } = testQuorum(3);
  const mine = attempt("mine");
  await granted(provider.tryAcquire(mine));
  const slow = at(members, 2);
  slow.behave("stopped");
  expect(await provider.release(releaseOf(mine))).toBe("released");
  let isClosed = false;
  const closing = provider[Symbol.asyncDispose]().then(() => {
    isClosed = true;
  });
  await clock.advance(500);
  expect(isClosed).toBe(false);
  slow.resume();
  await closing;
  expect([clock.monotonicMs(), releasesOf([slow], "mine")]).toEqual([500, ["plain"]]);
});

test("close is immediate without unknown outcomes, and later calls are rejected", async () => {
  const { clock, provider } = testQuorum(3);
  const mine = attempt("mine");
  await granted(provider.tryAcquire(mine));
  await provider[Symbol.asyncDispose]();
  await provider[Symbol.asyncDispose]();
  expect([clock.monotonicMs(), clock.pendingTimers]).toEqual([0, 0]);
  const { error } = await settled(provider.tryAcquire(attempt("next")));
  expect(error?.code).toBe("PROVIDER_CLOSED");
  const [renewal] = await provider.renew([mine]);
  expect(renewal?.status).toBe("unknown");
});

test("G-12 an attempt aborted before its first request leaves nothing in doubt", async () => {
  const made = testQuorum(3);
  for (const member of made.members) member.joining = () => new Promise(() => undefined);
  const controller = new AbortController();
  const mine = attempt("mine", { signal: controller.signal });
  const attempted = settled(made.provider.tryAcquire(mine));
  controller.abort();
  expect((await attempted).error).toMatchObject({ code: "ABORTED", outcome: "not-applied" });
  expect(await made.provider.release(releaseOf(mine, true))).toBe("absent");
  expect(releasesOf(made.members, "mine")).toEqual(["", "", ""]);
});

test("G-06 a failed attempt has an unknown outcome while a member may hold its lock", async () => {
  const { clock, members, provider } = testQuorum(3, { memberTimeoutMs: 200 });
  for (const member of members) member.behave("mute");
  const answer = settled(provider.tryAcquire(attempt("mine")));
  await clock.advance(200);
  expect((await answer).value).toMatchObject({ why: "no-quorum", outcome: "unknown" });
});
