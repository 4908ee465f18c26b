import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { rankMembers } from "../../src/built-in/quorum/contention.ts";
import { createLocks, manualClock, quorum } from "../../src/index.ts";
import { settled } from "../support/faulty-provider.ts";
import { at, type FaultyMember, membersWithTurns, scatter } from "./members.ts";

const TTL_MS = 10_000;
/** The default for this TTL. */
const MEMBER_TIMEOUT_MS = 500;

/** Holds `a` on every member. `ranked` starts with the lead. */
async function held({ memberCount = 3, roundTripMs = 0, shared = false, ttlMs = TTL_MS } = {}) {
  const clock = manualClock();
  const members = membersWithTurns(clock, memberCount);
  if (roundTripMs > 0) for (const member of members) scatter(member, clock, () => roundTripMs / 2);
  const open = () => createLocks({ provider: quorum(members), ttlMs });
  const acquiring = open().acquire("a", { shared });
  await clock.advance(roundTripMs);
  const lease = await acquiring;
  const candidates = members.map(({ identity }) => ({ identity, isSilent: false }));
  const ranked = rankMembers("a", candidates).map((index) => at(members, index));
  /** Starts a waiter in another client. */
  const wait = () => {
    const waiter = { isGranted: false };
    void settled(open().acquire("a")).then(({ value }) => {
      waiter.isGranted = value !== undefined;
    });
    return waiter;
  };
  return { clock, lease, ranked, wait };
}

function loseLock(member: FaultyMember): Promise<boolean> {
  return member.breakLock("a", { incarnation: "any" });
}

describe("if the holder lacks the lead", () => {
  /** Returns once a waiter has made its first attempts, well before the holder's first renewal. */
  async function vacantLead(options: Parameters<typeof held>[0] = {}) {
    const scene = await held(options);
    const lead = at(scene.ranked, 0);
    await loseLock(lead);
    const waiter = scene.wait();
    await scene.clock.advance(1_200);
    return { ...scene, lead, waiter };
  }

  test.each([2, 60, 100])(
    "a waiter does not poll the lead, with round trips of %i ms",
    async (roundTripMs) => {
      const { clock, lead, lease, waiter } = await vacantLead({ roundTripMs });
      lead.acquires.length = 0;
      await clock.advance(2_000);
      expect(lead.acquires).toEqual([]);
      void lease.release();
      await clock.advance(500);
      expect(waiter.isGranted).toBe(true);
    },
  );

  test("G-07 a waiter asks the other members after half a second if the polled member hangs", async () => {
    const { clock, lease, ranked, waiter } = await vacantLead({ ttlMs: 60_000 });
    at(ranked, 1).behave("silent");
    void lease.release();
    await clock.advance(600);
    expect(waiter.isGranted).toBe(true);
  });

  test("G-07 a waiting writer moves its turn when the lead becomes slow, as readers skip that lead", async () => {
    const { clock, lead, ranked } = await vacantLead({ shared: true });
    const hasTurn = async ({ turns }: typeof lead) => (await turns.inspect?.("a"))?.held;
    expect(await Promise.all(ranked.map(hasTurn))).toEqual([true, false, false]);
    const delayMs = MEMBER_TIMEOUT_MS + 100;
    scatter(lead, clock, () => delayMs / 2);
    const renew = lead.turns.renew.bind(lead.turns);
    lead.turns.renew = async (requests) => {
      await new Promise<void>((resolve) => void clock.setTimer(delayMs, resolve));
      return await renew(requests);
    };
    await clock.advance(2_500);
    expect(await Promise.all(ranked.map(hasTurn))).toEqual([false, true, false]);
  });
});

describe.each([2, 100])("with round trips of %i ms", (roundTripMs) => {
  test.each([
    { memberCount: 3, waiterCount: 1 },
    { memberCount: 3, waiterCount: 4 },
    { memberCount: 5, waiterCount: 1 },
    { memberCount: 5, waiterCount: 4 },
  ])(
    "G-03 a lease is back on all $memberCount members within three renewals, beside $waiterCount waiters",
    async ({ memberCount, waiterCount }) => {
      const ranks = fc.uniqueArray(fc.nat(memberCount - 1), {
        minLength: 1,
        maxLength: (memberCount - 1) / 2,
      });
      // The waiters start before the first renewal of the lease.
      const startMs = fc.nat(3_000);
      const property = fc.asyncProperty(
        ranks,
        startMs,
        fc.boolean(),
        async (lacking, afterMs, isLostFirst) => {
          const { clock, lease, ranked, wait } = await held({ memberCount, roundTripMs });
          const { incarnation } = await at(ranked, 0).inspect("a");
          const lose = () => Promise.all(lacking.map((rank) => loseLock(at(ranked, rank))));
          await clock.advance(afterMs);
          if (isLostFirst) await lose();
          const waiters = Array.from({ length: waiterCount }, wait);
          await clock.advance(200);
          if (!isLostFirst) await lose();
          while (at(ranked, 0).renewals.length < 3) await clock.advance(100);
          // The repair follows the renewal.
          await clock.advance(5 * roundTripMs);
          const states = await Promise.all(ranked.map((member) => member.inspect("a")));
          expect(states.map((state) => state.incarnation)).toEqual(ranked.map(() => incarnation));
          // The repaired members also vote, so the lease survives the failure of as many others.
          const others = ranked.filter((_, rank) => !lacking.includes(rank));
          for (const member of others.slice(0, lacking.length)) member.behave("down");
          await clock.advance(TTL_MS);
          expect(lease.signal.aborted).toBe(false);
          expect(waiters.filter(({ isGranted }) => isGranted)).toEqual([]);
        },
      );
      await fc.assert(property, { seed: 1, numRuns: 20, endOnFailure: true });
    },
  );
});
