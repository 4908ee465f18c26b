import { describe, expect, test } from "vitest";
import { createLocks, type LockProvider, quorum } from "../../src/index.ts";
import { at, attempt, granted, holders, releaseOf, testQuorum } from "./members.ts";

/** Acquires a lease with the votes of the first two members, while a competitor with a larger token has the third. */
async function splitWin(isCompetitorGone: boolean, fencing = true) {
  const { clock, members } = testQuorum(3);
  const open = (): LockProvider => (fencing ? quorum(members) : quorum(members, { fencing }));
  const provider = open();
  await granted(provider.tryAcquire(attempt("warm", { name: "b" })));
  const [first, third] = [at(members, 0), at(members, 2)];
  const competitor = attempt("competitor", { proposal: BigInt(clock.wallMs() + 5) * 1_000n });
  await granted(third.inner.tryAcquire(competitor));
  const lease = await createLocks({ provider }).acquire("a");
  const leave = () => third.inner.release(releaseOf(competitor));
  if (isCompetitorGone) await leave();
  /** Deletes the lock on the first member, and lets another client hold it there and on the third. */
  const succeed = async (): Promise<void> => {
    await first.breakLock("a", { incarnation: "any" });
    await leave();
    const other = open();
    await granted(other.tryAcquire(attempt("successor")));
    await other.release(releaseOf(attempt("successor")));
  };
  return { clock, members, lease, first, third, leave, succeed };
}

test.each(["a restart", "a split vote"])(
  "the repair after %s stores the description",
  async (cause) => {
    const { clock, members, provider } = testQuorum(3);
    const third = at(members, 2);
    const competitor = attempt("competitor", { proposal: BigInt(clock.wallMs() + 5) * 1_000n });
    if (cause === "a split vote") await granted(third.inner.tryAcquire(competitor));
    await using _ = await createLocks({ provider }).acquire("a", { description: "replica 1" });
    await clock.advance(0);
    if (cause === "a restart") third.restartEmpty();
    else await third.inner.release(releaseOf(competitor));
    expect(await holders(members)).toEqual([1, 2]);
    await clock.advance((third.joins.at(-1)?.restartGuardMs ?? 0) + 10_000);
    expect(await third.inspect("a")).toMatchObject({ held: true, description: "replica 1" });
  },
);

describe("after a split vote", () => {
  test.each(["down", "silent", "restarted"] as const)(
    "G-03 the lease survives when a member that voted for it is %s",
    async (failure) => {
      const { clock, members, lease, first } = await splitWin(true);
      await clock.advance(100);
      expect(await holders(members)).toEqual([1, 2, 3]);
      if (failure === "restarted") first.restartEmpty();
      else first.behave(failure);
      await clock.advance(30_000);
      expect(lease.signal.aborted).toBe(false);
      expect(await lease.release()).toBe("released");
    },
  );

  test("the repair is repeated until the competitor has released its vote", async () => {
    const { clock, members, lease, leave } = await splitWin(false);
    await clock.advance(200);
    await leave();
    await clock.advance(200);
    expect((await at(members, 2).inspect("a")).incarnation).toBe(
      (await at(members, 0).inspect("a")).incarnation,
    );
    await lease.release();
  });

  test("a short lease sends no repair", async () => {
    const { clock, lease, third } = await splitWin(true);
    const requestCount = third.acquires.length;
    await lease.release();
    await clock.advance(5_000);
    expect(third.acquires).toHaveLength(requestCount);
  });

  test("the repairs of a sender leave no vote after the adopter's release", async () => {
    const { clock, members, lease } = await splitWin(true);
    const adopted = await createLocks({ provider: quorum(members) }).adopt(lease.detach());
    await adopted.release();
    await clock.advance(1_000);
    expect(await holders(members)).toEqual([]);
  });

  test("G-02 a restart and the member that never held the lock are no loss at the release", async () => {
    const { lease, first } = await splitWin(false);
    first.restartEmpty();
    expect(await lease.release()).toBe("released");
    expect(lease.signal.reason).not.toMatchObject({ code: "LEASE_LOST" });
  });

  test("G-02 a restart and the member that never held the lock do not end the lease early", async () => {
    const { clock, lease, first } = await splitWin(false);
    first.restartEmpty();
    await clock.advance(9_000);
    expect(lease.signal.aborted).toBe(false);
    await clock.advance(1_000);
    expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST", why: "expired" });
  });

  test("G-02 a restart before the repair is no loss at the release", async () => {
    const { clock, members, lease, first } = await splitWin(true);
    first.restartEmpty();
    await clock.advance(100);
    expect(await holders(members)).toEqual([2, 3]);
    expect(await lease.release()).toBe("released");
  });

  test("G-02 a restart and a repair in flight are no loss at the release", async () => {
    const { clock, members, provider } = testQuorum(3);
    const [first, third] = [at(members, 0), at(members, 2)];
    await granted(third.inner.tryAcquire(attempt("competitor")));
    const lease = await createLocks({ provider }).acquire("a");
    await third.inner.release(releaseOf(attempt("competitor")));
    third.behave("stopped");
    await clock.advance(60);
    first.restartEmpty();
    const outcome = lease.release();
    await clock.advance(0);
    third.resume();
    expect(await outcome).toBe("released");
    expect(await holders(members)).toEqual([]);
  });

  describe.each([true, false])("with fencing: %s", (fencing) => {
    test.each([0, 100])(
      "G-02 a release after %d ms reports a second holder that had the votes of the other members",
      async (delayMs) => {
        const { clock, lease, succeed } = await splitWin(false, fencing);
        await succeed();
        await clock.advance(delayMs);
        expect(await lease.release()).not.toBe("released");
        expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
      },
    );

    test("G-03 a repair does not revive a lease that a second holder has succeeded", async () => {
      const { clock, lease, succeed } = await splitWin(false, fencing);
      await succeed();
      await clock.advance(5_000);
      expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
    });
  });

  test.each(["down", "silent"] as const)(
    "G-22 the release reports a second holder while the member that still has the lock is %s",
    async (behaviour) => {
      const { clock, members, lease, succeed } = await splitWin(false);
      await succeed();
      at(members, 1).behave(behaviour);
      const outcome = lease.release();
      await clock.advance(0);
      await clock.advance(6_000);
      expect(await outcome).toBe("absent");
    },
  );

  test("G-17 the release waits for a renewal's check for a second holder", async () => {
    const { clock, lease, first, succeed } = await splitWin(false);
    await succeed();
    first.behave("stopped", "acquire");
    lease.renew().catch(() => {});
    await clock.advance(0);
    const outcome = lease.release();
    await clock.advance(0);
    first.resume();
    expect(await outcome).toBe("absent");
  });

  test("G-02 the release reports a loss on both members that held the lock", async () => {
    const { members, lease } = await splitWin(false);
    for (const member of members.slice(0, 2)) member.restartEmpty();
    expect(await lease.release()).not.toBe("released");
    expect(lease.signal.reason).toMatchObject({ code: "LEASE_LOST" });
  });
});

test("G-03 a late vote with a larger token counts after its repair", async () => {
  const { clock, members, provider } = testQuorum(3);
  await granted(provider.tryAcquire(attempt("warm", { name: "b" })));
  const third = at(members, 2);
  const competitor = attempt("competitor", { proposal: BigInt(clock.wallMs() + 5) * 1_000n });
  await granted(third.inner.tryAcquire(competitor));
  await third.inner.release(releaseOf(competitor));
  third.behave("stopped");
  const lease = await createLocks({ provider }).acquire("a");
  third.resume();
  await clock.advance(100);
  at(members, 0).behave("down");
  await clock.advance(30_000);
  expect(lease.signal.aborted).toBe(false);
});

describe("a vote that arrives after a second holder", () => {
  /** Acquires a lease while its request to the third member is delayed, and lets another client succeed it. */
  async function succeededBeforeVote() {
    const { clock, members, provider } = testQuorum(3);
    await granted(provider.tryAcquire(attempt("warm", { name: "b" })));
    const [first, third] = [at(members, 0), at(members, 2)];
    third.behave("stopped", "acquire");
    const lease = await createLocks({ provider }).acquire("a");
    await first.breakLock("a", { incarnation: "any" });
    const successor = attempt("successor", { proposal: BigInt(clock.wallMs() + 5) * 1_000n });
    for (const { inner } of [first, third]) {
      await granted(inner.tryAcquire(successor));
      await inner.release(releaseOf(successor));
    }
    return { clock, lease, third };
  }

  test.each([0, 100])("G-17 does not hide the loss from a release %d ms later", async (delayMs) => {
    const { clock, lease, third } = await succeededBeforeVote();
    third.resume();
    await clock.advance(delayMs);
    expect(await lease.release()).toBe("absent");
  });

  test("G-17 does not hide the loss if its response never arrives", async () => {
    const { clock, lease, third } = await succeededBeforeVote();
    await granted(third.inner.tryAcquire(at(third.acquires, third.acquires.length - 1)));
    const outcome = lease.release();
    await clock.advance(1_000);
    expect(await outcome).toBe("absent");
  });
});

test("a member receives isAdoption with an adoption, but not with later renewals", async () => {
  const { members } = testQuorum(3);
  const locks = createLocks({ provider: quorum(members) });
  const ticket = (await locks.acquire("a")).detach();
  const flags: unknown[] = [];
  at(members, 0).faults.renew = (requests, real) => {
    flags.push(...requests.map(({ isAdoption }) => isAdoption));
    return real();
  };
  await using adopted = await locks.adopt(ticket);
  await adopted.renew();
  expect(flags).toEqual([true, undefined]);
});
