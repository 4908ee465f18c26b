import { expect, test } from "vitest";
import { spyOnWarnings } from "../../../../test/support/spy-on-warnings.ts";
import { createLocks } from "../../src/index.ts";
import { settled } from "../support/faulty-provider.ts";
import { testQuorum } from "./members.ts";

const SLOT_COUNT = 512;

/** A quorum whose members have joined, and then stopped responding to acquire requests. */
async function stopped() {
  const { clock, members, provider } = testQuorum(3);
  const locks = createLocks({ provider });
  await locks.using("warm", () => undefined);
  for (const member of members) {
    member.acquires.length = 0;
    member.behave("stopped", "acquire");
  }
  const acquireMany = (count: number, prefix = "name") =>
    Array.from({ length: count }, (_, index) => settled(locks.acquire(`${prefix}-${index}`)));
  const requestCounts = () => members.map(({ acquires }) => acquires.length);
  return { clock, members, locks, acquireMany, requestCounts };
}

test("G-14 a burst has 512 attempts in flight, and the others follow in order", async () => {
  const { clock, members, acquireMany, requestCounts } = await stopped();
  const calls = acquireMany(1_200);
  await clock.advance(100);
  expect(requestCounts()).toEqual([SLOT_COUNT, SLOT_COUNT, SLOT_COUNT]);
  for (const member of members) member.resume();
  expect((await Promise.all(calls)).filter(({ error }) => error)).toEqual([]);
  expect(members[0]?.acquires.map(({ name }) => name)).toEqual(
    calls.map((_, index) => `name-${index}`),
  );
});

test("an attempt that is aborted while it waits for a slot sends nothing, and costs no slot", async () => {
  const { clock, members, locks, acquireMany, requestCounts } = await stopped();
  const calls = acquireMany(SLOT_COUNT);
  const late = settled(locks.acquire("late", { waitMs: 50 }));
  await clock.advance(100);
  expect((await late).error?.code).toBe("BACKEND_UNAVAILABLE");
  for (const member of members) member.resume();
  await Promise.all(calls);
  expect(requestCounts()).toEqual([SLOT_COUNT, SLOT_COUNT, SLOT_COUNT]);
  for (const member of members) member.behave("stopped", "acquire");
  acquireMany(SLOT_COUNT + 1, "next");
  await clock.advance(100);
  expect(members[0]?.acquires).toHaveLength(2 * SLOT_COUNT);
});

test("G-20 a burst on silent members ends soon after unavailableMs", async () => {
  const { clock, acquireMany } = await stopped();
  const codes: unknown[] = [];
  for (const call of acquireMany(1_200)) void call.then(({ error }) => codes.push(error?.code));
  await clock.advance(13_000);
  expect([codes.length, new Set(codes)]).toEqual([1_200, new Set(["NO_QUORUM"])]);
});

test("G-21 a wait that a restart guard has refused does not retry without a delay", async () => {
  spyOnWarnings();
  const { clock, members, provider } = testQuorum(3);
  const locks = createLocks({
    provider: Object.assign(provider, { enqueue: provider.tryAcquire }),
  });
  await locks.using("warm", () => undefined);
  for (const member of members) member.restartEmpty();
  void settled(locks.acquire("a"));
  await clock.advance(5);
  expect(members[0]?.acquires.filter(({ name }) => name === "a")).toHaveLength(1);
});
