import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { held, loseLock, TTL_MS } from "../../../packages/core/test/quorum/held-lock.ts";
import { at } from "../../../packages/core/test/quorum/members.ts";

// These runs in virtual time compute for too long to be among the unit tests of `npm test`.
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
      const property = fc.property(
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
