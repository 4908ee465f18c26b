import { describe, expect, test } from "vitest";
import { held, loseLock } from "./held-lock.ts";
import { at, scatter } from "./members.ts";

/** The default for a TTL of 10 seconds. */
const MEMBER_TIMEOUT_MS = 500;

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
