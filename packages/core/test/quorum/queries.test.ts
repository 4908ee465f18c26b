import { describe, expect, test } from "vitest";
import { type LockProvider, type LockState, manualClock, quorum } from "../../src/index.ts";
import { faultyMember } from "./members.ts";

type Reported = readonly (Partial<LockState> | undefined)[];

/** Creates members that report these states for lock `a`. `undefined` is no response. */
function membersReporting(states: Reported): readonly LockProvider[] {
  const clock = manualClock();
  return states.map((state) => ({
    ...faultyMember(clock),
    inspect: async (name: string): Promise<LockState> => {
      if (state === undefined) throw new Error("down");
      return { name, held: state.incarnation !== undefined, ...state };
    },
  }));
}

function saying(...states: Reported): LockProvider {
  return quorum(membersReporting(states), { name: "asked", fencing: false });
}

/** Queries are not votes, so they need no fencing tokens. */
const plain = { fencing: false } as const;
const free: Partial<LockState> = { held: false };
const one: Partial<LockState> = { incarnation: "one" };
const other: Partial<LockState> = { incarnation: "other" };

test("the remaining time and the token are those of a majority", async () => {
  const provider = saying(
    { ...one, remainingMs: 100, fencingToken: 5n, description: "first" },
    { ...one, remainingMs: 300, fencingToken: 7n, description: "second" },
    { ...one, remainingMs: 200, fencingToken: 6n },
  );
  expect(await provider.inspect?.("a")).toEqual({
    name: "a",
    held: true,
    incarnation: "one",
    description: "first",
    remainingMs: 200,
    fencingToken: 6n,
  });
});

test("if tokens differ, inspect reports the highest token that a majority has reached", async () => {
  const provider = saying({ ...one, fencingToken: 7n }, { ...one, fencingToken: 5n }, free);
  expect(await provider.inspect?.("a")).toMatchObject({ fencingToken: 5n });
});

test("members without doctor() contribute no findings", async () => {
  const clock = manualClock();
  const members = [1, 2, 3].map((number) => faultyMember(clock, number));
  for (const member of members) delete member.doctor;
  const provider = quorum(members, plain);
  expect(await provider.doctor?.()).toEqual([]);
});

test("fields reported by less than a majority are omitted", async () => {
  const bare = { name: "a", held: true, incarnation: "one" };
  expect(await saying(one, one, one).inspect?.("a")).toStrictEqual(bare);
  const partly = saying({ ...one, remainingMs: 100, fencingToken: 5n }, one, free);
  expect(await partly.inspect?.("a")).toEqual(bare);
});

test("a lock is free if two holders each have only a minority", async () => {
  expect(await saying(one, other, free).inspect?.("a")).toEqual({ name: "a", held: false });
  expect(await saying(free, one, free).inspect?.("a")).toEqual({ name: "a", held: false });
});

test("the majority's holder is reported even if a member has another holder", async () => {
  expect(await saying(other, one, one).inspect?.("a")).toMatchObject({ incarnation: "one" });
  const five = saying(other, one, free, one, one);
  expect(await five.inspect?.("a")).toMatchObject({ incarnation: "one" });
});

test.each([
  ["three members, one of them down", [one, free, undefined], "1 of 2"],
  ["five members, one of them down", [one, one, free, free, undefined], "2 of 4"],
  ["a holder whose grants cannot be told apart", [{ held: true }, { held: true }, free], "2 of 3"],
] as const)("the state is undecided: %s", async (_, states, count) => {
  await expect(saying(...states).inspect?.("a")).rejects.toMatchObject({
    code: "NO_QUORUM",
    message: `asked: ${count} responding members report the lock as held; its state is unknown until more members respond`,
  });
});

test("inspect returns a result if the unreachable member could not change it", async () => {
  expect(await saying(one, one, undefined).inspect?.("a")).toMatchObject({ held: true });
  expect(await saying(free, free, undefined).inspect?.("a")).toMatchObject({ held: false });
  const five = saying(one, free, free, free, undefined);
  expect(await five.inspect?.("a")).toMatchObject({ held: false });
});

describe("with members that have their own incarnations", () => {
  function inspect(...states: Reported) {
    const members = membersReporting(states).map(({ asMember: _, ...member }) => member);
    return quorum(members, plain).inspect?.("a");
  }

  test("a lock on a majority is held, and has no incarnation or token", async () => {
    const first = { ...one, fencingToken: 1n };
    const second = { ...other, fencingToken: 2n };
    expect(await inspect(first, second, free)).toStrictEqual({ name: "a", held: true });
    expect(await inspect(first, second, undefined)).toStrictEqual({ name: "a", held: true });
  });

  test("an incarnation that a majority reports is kept", async () => {
    expect(await inspect(other, one, one)).toMatchObject({ incarnation: "one" });
  });

  test("a token that a majority issued by coincidence is not the holder's", async () => {
    const same = { ...one, fencingToken: 1n };
    expect(await inspect(same, same, free)).not.toHaveProperty("fencingToken");
  });

  test("the description is the majority's", async () => {
    const state = await inspect(
      { incarnation: "1", description: "previous" },
      { incarnation: "2", description: "current" },
      { incarnation: "3", description: "current" },
    );
    expect(state).toMatchObject({ description: "current" });
  });

  test("a lock on a minority is free, unless a missing response could complete a majority", async () => {
    expect(await inspect(one, other, free, free, free)).toMatchObject({ held: false });
    await expect(inspect(one, other, free, free, undefined)).rejects.toMatchObject({
      code: "NO_QUORUM",
    });
  });
});

test("ping needs a majority, and counts members without ping() as reachable", async () => {
  const clock = manualClock();
  const member = (ping?: () => Promise<void>) => ({ ...faultyMember(clock), ping: ping as never });
  const down = (): Promise<void> => Promise.reject(new Error("down"));
  await quorum([member(), member(), member(down)], plain).ping?.();
  await expect(
    quorum([member(), member(down), member(down)], plain).ping?.(),
  ).rejects.toMatchObject({
    code: "NO_QUORUM",
    message: "quorum: 1 of 3 members responded, 2 are needed",
  });
});

test("a completed query leaves no timer", async () => {
  const clock = manualClock();
  const members = [1, 2, 3].map((number) => ({
    ...faultyMember(clock),
    inspect: async (name: string): Promise<LockState> => {
      if (number === 1) throw new Error("down");
      return { name, held: false };
    },
  }));
  await quorum(members, plain).inspect?.("a");
  expect(clock.pendingTimers).toBe(0);
});

test("breakLock reports whether any member had the lock", async () => {
  const clock = manualClock();
  const breaking = (...had: readonly boolean[]) =>
    quorum(
      had.map((broke) => ({ ...faultyMember(clock), breakLock: async () => broke })),
      plain,
    ).breakLock?.("a", { incarnation: "any" });
  expect(await breaking(false, true, false)).toBe(true);
  expect(await breaking(false, false, false)).toBe(false);
});
