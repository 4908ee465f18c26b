import { expect, test } from "vitest";
import { silenceWarning } from "../../../../test/support/spy-on-warnings.ts";
import { quorum } from "../../src/index.ts";
import { settled } from "../support/faulty-provider.ts";
import { at, attempt, granted, holders, releaseOf, testQuorum } from "./members.ts";

/** Acquires the lock on one member, as if another client had left it behind. */
async function heldAt(members: ReturnType<typeof testQuorum>["members"], ...numbers: number[]) {
  for (const number of numbers) {
    await granted(at(members, number - 1).inner.tryAcquire(attempt("another")));
  }
}

test.each([
  [2, [2], "no-quorum"],
  [4, [3, 4], "held"],
  [6, [4, 5, 6], "no-quorum"],
])("G-12 an even split of %i members settles", async (count, held, why) => {
  silenceWarning("HOLDFAST_QUORUM_SIZE");
  const { clock, members, provider } = testQuorum(count);
  await heldAt(members, ...held);
  const answer = provider.tryAcquire(attempt("mine"));
  // With the arbiter's vote, the attempt waits for its competitor to release the other half.
  await clock.advance(why === "held" ? 0 : 1_000);
  expect(await answer).toMatchObject({ granted: false, why });
  await clock.advance(0);
  expect(await holders(members)).toEqual(held);
});

test.each([
  [2, 1],
  [4, 2],
])(
  "G-12 an even split settles at the member timeout: %i members, %i unresponsive",
  async (count, silent) => {
    silenceWarning("HOLDFAST_QUORUM_SIZE");
    const { clock, members, provider } = testQuorum(count, { memberTimeoutMs: 200 });
    for (const member of members.slice(0, silent)) member.behave("silent");
    const answer = settled(provider.tryAcquire(attempt("mine")));
    await clock.advance(200);
    expect((await answer).value).toMatchObject({ granted: false, why: "no-quorum" });
    expect(await holders(members)).toEqual([]);
  },
);

test.each([
  [3, 1],
  [5, 2],
])("G-12 hung members cause no delay: %i members, %i hung", async (count, hung) => {
  const { clock, members, provider } = testQuorum(count);
  for (const member of members.slice(0, hung)) member.behave("silent");
  const mine = attempt("mine");
  await granted(provider.tryAcquire(mine));
  expect(await provider.release(releaseOf(mine))).toBe("released");
  await granted(provider.tryAcquire(attempt("next")));
  expect(clock.monotonicMs()).toBe(0);
});

test("G-12 an attempt fails once a majority is impossible, even while a member hangs", async () => {
  const { clock, members, provider } = testQuorum(3);
  at(members, 0).behave("silent");
  await heldAt(members, 2, 3);
  expect(await provider.tryAcquire(attempt("mine"))).toMatchObject({ granted: false, why: "held" });
  expect(clock.monotonicMs()).toBe(0);
});

test("G-12 hung members end an attempt after memberTimeoutMs, by default 5% of the TTL", async () => {
  for (const [memberTimeoutMs, ttlMs, limitMs] of [
    [undefined, 10_000, 500],
    [undefined, 100, 50],
    [30, 10_000, 30],
  ] as const) {
    const { clock, members, provider } = testQuorum(3, {
      ...(memberTimeoutMs === undefined ? {} : { memberTimeoutMs }),
    });
    for (const member of members.slice(1)) member.behave("silent");
    let isSettled = false;
    void provider.tryAcquire(attempt("mine", { ttlMs })).then(() => {
      isSettled = true;
    });
    await clock.advance(limitMs - 1);
    expect(isSettled).toBe(false);
    await clock.advance(1);
    expect(isSettled).toBe(true);
  }
});

test("G-01 one of three and two of five are not a quorum", async () => {
  for (const [count, up] of [
    [3, 1],
    [5, 2],
  ] as const) {
    const { clock, members, provider } = testQuorum(count);
    for (const member of members.slice(up)) member.behave("down");
    const answer = await provider.tryAcquire(attempt("mine"));
    expect(answer).toMatchObject({ granted: false, why: "no-quorum" });
    await clock.advance(0);
    expect(await holders(members)).toEqual([]);
  }
});

test("G-01 two clients that each have half of the votes both fail", async () => {
  silenceWarning("HOLDFAST_QUORUM_SIZE");
  const { clock, members, provider } = testQuorum(4);
  const other = quorum(members);
  for (const member of members.slice(2)) member.behave("stopped");
  const mine = settled(provider.tryAcquire(attempt("mine")));
  await clock.advance(0);
  const second = settled(Promise.resolve(other.tryAcquire(attempt("second"))));
  await clock.advance(0);
  for (const member of members.slice(2)) member.resume();
  await clock.advance(500);
  expect((await mine).value).toMatchObject({ granted: true });
  expect((await second).value).toMatchObject({ granted: false });
});

test("a single-member quorum behaves like its member", async () => {
  silenceWarning("HOLDFAST_QUORUM_SIZE");
  const { members, provider } = testQuorum(1);
  const mine = attempt("mine");
  await granted(provider.tryAcquire(mine));
  expect(await provider.tryAcquire(attempt("second"))).toMatchObject({ why: "held" });
  expect(await provider.release(releaseOf(mine))).toBe("released");
  at(members, 0).behave("down");
  expect(await provider.tryAcquire(attempt("third"))).toMatchObject({ why: "no-quorum" });
});

test("G-01 validity counts from before the first request, not from a response", async () => {
  const { clock, members, provider } = testQuorum(3, { memberTimeoutMs: 5_000 });
  await clock.advance(77);
  for (const member of members) member.behave("stopped");
  const answer = granted(provider.tryAcquire(attempt("mine")));
  await clock.advance(4_000);
  for (const member of members) member.resume();
  // Members start the TTL when the request arrives, which is after it was sent.
  const { sentAtMs, validMs } = await answer;
  expect([sentAtMs, validMs]).toEqual([77, 10_000]);
});

test("G-01 validity counts from the first request, not from the end of a slow member's handshake", async () => {
  const { clock, members, provider } = testQuorum(3, { memberTimeoutMs: 400 });
  at(members, 1).joining = () => new Promise((resolve) => clock.setTimer(300, resolve));
  at(members, 2).joining = () => new Promise((resolve) => clock.setTimer(700, resolve));
  at(members, 0).behave("stopped");
  const answer = granted(provider.tryAcquire(attempt("mine")));
  await clock.advance(750);
  at(members, 0).behave("up");
  const { sentAtMs, validMs } = await answer;
  // Two members received the request by 400 ms, and the deciding third member at 700 ms.
  expect([sentAtMs <= 400, validMs]).toEqual([true, 10_000]);
});

test("G-12 a member whose handshake hangs delays only the first attempt, by one member timeout", async () => {
  const { clock, members, provider } = testQuorum(3);
  at(members, 1).joining = () => new Promise(() => undefined);
  const first = attempt("first");
  const answer = granted(provider.tryAcquire(first));
  await clock.advance(500);
  await answer;
  await provider.release(releaseOf(first));
  await granted(provider.tryAcquire(attempt("second")));
  expect(clock.monotonicMs()).toBe(500);
});

test("G-01 a member that grants less than the TTL limits the quorum's validity", async () => {
  const { members, provider } = testQuorum(3);
  at(members, 0).faults.acquire = (_, real) => ({ ...real(), validMs: 4_000 }) as never;
  at(members, 2).behave("down");
  expect((await granted(provider.tryAcquire(attempt("mine")))).validMs).toBe(4_000);
});

test.each([
  // A 50 ms TTL loses 2.5 ms to drift and 5 ms to the margin.
  { ttlMs: 50, lateMs: 42, validityMsMin: 0, isGranted: true },
  { ttlMs: 50, lateMs: 43, validityMsMin: 0, isGranted: false },
  { ttlMs: 1_000, lateMs: 100, validityMsMin: 880, isGranted: false },
  { ttlMs: 1_000, lateMs: 100, validityMsMin: 800, isGranted: true },
])(
  "G-01 a grant that arrives too late is refused and released: %j",
  async ({ ttlMs, lateMs, validityMsMin, isGranted }) => {
    const { clock, members, provider } = testQuorum(3, { validityMsMin, memberTimeoutMs: 500 });
    for (const member of members) member.behave("stopped");
    const answer = provider.tryAcquire(attempt("mine", { ttlMs }));
    await clock.advance(0);
    clock.stall(lateMs);
    for (const member of members) member.resume();
    await clock.advance(0);
    const { granted: got } = await answer;
    expect(got).toBe(isGranted);
    expect(await holders(members)).toHaveLength(isGranted ? 3 : 0);
  },
);

test("G-01 a grant that expired during a suspend is not accepted", async () => {
  const { clock, members, provider } = testQuorum(3);
  for (const member of members) member.behave("stopped");
  const answer = provider.tryAcquire(attempt("mine"));
  await clock.advance(0);
  clock.suspend(60_000);
  for (const member of members) member.resume();
  expect(await answer).toMatchObject({ granted: false, why: "no-quorum" });
  await clock.advance(0);
  expect(await holders(members)).toEqual([]);
});

test("G-09 a majority grants and keeps the lock even if other members throw", async () => {
  const { members, provider } = testQuorum(5);
  at(members, 0).faults.acquire = () => Promise.reject(new Error("a bug of a driver"));
  at(members, 1).faults.acquire = () => {
    throw new Error("thrown synchronously");
  };
  const mine = attempt("mine");
  await granted(provider.tryAcquire(mine));
  expect(await holders(members)).toEqual([3, 4, 5]);
  expect(await provider.release(releaseOf(mine))).toBe("released");
  expect(await holders(members)).toEqual([]);
});

test("a member whose handshake fails does not vote, and the next attempt retries the handshake", async () => {
  const { members, provider } = testQuorum(3);
  for (const member of members.slice(0, 2)) {
    member.joining = () => Promise.reject(new Error("not yet"));
  }
  expect(await provider.tryAcquire(attempt("first"))).toMatchObject({ why: "no-quorum" });
  for (const member of members) member.joining = undefined;
  await granted(provider.tryAcquire(attempt("second")));
  const joinCounts = members.map(({ joins }) => joins.length);
  await granted(provider.tryAcquire(attempt("third", { name: "b" })));
  expect(members.map(({ joins }) => joins.length)).toEqual(joinCounts);
});
