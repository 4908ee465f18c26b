import { expect, test } from "vitest";
import type { TurnQueue } from "../../../provider/membership.ts";
import type { ReleaseOutcome } from "../../../provider/provider.ts";
import { manualClock } from "../../../time/manual-clock.ts";
import { memory } from "../../memory/memory-provider.ts";
import { resolveQuorum } from "../quorum-options.ts";
import { MemberTurnQueue } from "./member-turn-queue.ts";

const TURN = { name: "a", holderId: "mine", ttlMs: 3_000, inDoubt: false };

/** Creates a queue entry whose release responses are controlled by the test. */
function scene() {
  const clock = manualClock();
  const sentAtMs: number[] = [];
  const queue: { answer: () => Promise<ReleaseOutcome> } = { answer: async () => "unknown" };
  const turns: TurnQueue = {
    name: "turns",
    enqueue: () => new Promise(() => undefined),
    renew: async () => [],
    release() {
      sentAtMs.push(clock.monotonicMs());
      return queue.answer();
    },
  };
  const place = new MemberTurnQueue(turns, resolveQuorum([memory({ clock })], {}));
  return { clock, sentAtMs, queue, place };
}

test("the release of a queue turn is retried until the member confirms it", async () => {
  const { clock, sentAtMs, queue, place } = scene();
  place.release(TURN);
  let isDrained = false;
  void place.drained().then(() => {
    isDrained = true;
  });
  await clock.advance(500);
  expect([sentAtMs.length > 1, isDrained]).toEqual([true, false]);
  queue.answer = async () => "released";
  await clock.advance(1_000);
  expect([isDrained, clock.pendingTimers]).toEqual([true, 0]);
});

test("an unanswered release is resent after one second", async () => {
  const { clock, sentAtMs, queue, place } = scene();
  queue.answer = () => new Promise(() => undefined);
  place.release(TURN);
  await clock.advance(1_000);
  expect(sentAtMs).toEqual([0]);
  await clock.advance(200);
  expect(sentAtMs).toHaveLength(2);
  place.stop();
});

test("a stopped queue sends no more releases and leaves no timer", async () => {
  for (const answer of [
    async (): Promise<ReleaseOutcome> => "unknown",
    () => new Promise<never>(() => undefined),
  ]) {
    const { clock, sentAtMs, queue, place } = scene();
    queue.answer = answer;
    place.release(TURN);
    await clock.advance(0);
    place.stop();
    await place.drained();
    await clock.advance(5_000);
    expect([sentAtMs, clock.pendingTimers]).toEqual([[0], 0]);
  }
});
