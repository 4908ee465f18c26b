import { describe, expect, test } from "vitest";
import { LockError } from "../../../api/lock-error.ts";
import type { AcquireRequest, Grant, LockProvider, Refusal } from "../../../provider/provider.ts";
import { memory } from "../../memory/memory-provider.ts";
import { resolveQuorum } from "../quorum-options.ts";
import { requestVote } from "./member-requests.ts";
import { newSeats, type Seat } from "./quorum-holding.ts";
import { QuorumMember } from "./quorum-member.ts";

const GRANT: Grant = {
  granted: true,
  name: "a",
  holderId: "mine",
  ttlMs: 1_000,
  sentAtMs: 0,
  validMs: 1_000,
  fencingToken: 1n,
  state: "1",
};
const REFUSAL: Refusal = { granted: false, why: "held" };
const REQUEST: AcquireRequest = {
  name: "a",
  holderId: "mine",
  ttlMs: 1_000,
  mode: "exclusive",
  renewable: true,
};

function newSeat(open: 0 | 1 = 0): Seat {
  const provider = memory();
  const member = new QuorumMember(0, provider, resolveQuorum([provider], {}));
  const [seat] = newSeats([member], open) as readonly [Seat];
  return seat;
}

/** A provider that responds to each acquire by calling the next function in `answers`. */
function answering(...answers: readonly (() => unknown)[]): LockProvider {
  const left = [...answers];
  return { ...memory(), tryAcquire: (async () => left.shift()?.()) as LockProvider["tryAcquire"] };
}

describe("a holder's state on one member", () => {
  test("a new entry has no state", () => {
    const { member: _, ...seat } = newSeat(1);
    expect(seat).toEqual({
      open: 1,
      answer: undefined,
      requestCount: 0,
      isGranted: false,
      token: undefined,
      state: undefined,
      isRepairing: false,
      isLost: false,
    });
  });

  test("a grant is stored with its state and clears a loss", async () => {
    const seat = newSeat();
    seat.isLost = true;
    await requestVote(
      seat,
      answering(() => GRANT),
      REQUEST,
    );
    expect(seat).toMatchObject({ open: 0, requestCount: 1, isGranted: true, state: "1" });
    expect(seat.isLost).toBe(false);
  });

  test("a refusal replaces an earlier grant, but does not clear a recorded loss", async () => {
    const seat = newSeat();
    const provider = answering(
      () => GRANT,
      () => REFUSAL,
    );
    await requestVote(seat, provider, REQUEST);
    seat.isLost = true;
    await requestVote(seat, provider, REQUEST);
    expect(seat).toMatchObject({ open: 0, requestCount: 2, isGranted: false, isLost: true });
    expect(seat.state).toBeUndefined();
  });

  test("a grant that arrives after a later request still counts, but a refusal does not", async () => {
    for (const [late, isGranted] of [
      [GRANT, true],
      [REFUSAL, false],
    ] as const) {
      const seat = newSeat();
      let answer: (value: unknown) => void = () => undefined;
      const provider = answering(
        () => new Promise((resolve) => (answer = resolve)),
        () => REFUSAL,
      );
      const first = requestVote(seat, provider, REQUEST);
      await requestVote(seat, provider, REQUEST);
      answer(late);
      await first;
      expect([seat.open, seat.isGranted]).toEqual([0, isGranted]);
    }
  });

  test("a late refusal does not override the grant of a later request", async () => {
    const seat = newSeat();
    let answer: (value: unknown) => void = () => undefined;
    const provider = answering(
      () => new Promise((resolve) => (answer = resolve)),
      () => GRANT,
    );
    const first = requestVote(seat, provider, REQUEST);
    await requestVote(seat, provider, REQUEST);
    answer(REFUSAL);
    await first;
    expect(seat).toMatchObject({ open: 0, isGranted: true, state: "1" });
  });

  test.each([undefined, null, 42, {}, { granted: "yes" }])(
    "an invalid response leaves the outcome unknown: %j",
    async (answer) => {
      const seat = newSeat();
      const asked = requestVote(
        seat,
        answering(() => answer),
        REQUEST,
      );
      const error = await asked.catch((reason: unknown) => reason);
      expect(error).toMatchObject({
        code: "BACKEND_UNAVAILABLE",
        message: "the member returned an invalid response",
        outcome: "unknown",
      });
      expect(seat.open).toBe(1);
    },
  );

  test("a failed request stays pending unless it was certainly not applied", async () => {
    for (const [fault, open] of [
      [new LockError("BACKEND_UNAVAILABLE", "refused"), 0],
      [new LockError("BACKEND_UNAVAILABLE", "reset", { outcome: "unknown" }), 1],
      [new Error("a bug"), 1],
    ] as const) {
      const seat = newSeat();
      const provider = answering(() => Promise.reject(fault));
      await expect(requestVote(seat, provider, REQUEST)).rejects.toBe(fault);
      expect(seat.open).toBe(open);
    }
  });
});

test("G-09 a member that abstains after a grant still receives the release", async () => {
  const seat = newSeat();
  const { provider } = seat.member;
  await requestVote(seat, provider, REQUEST);
  const abstention: Refusal = { granted: false, why: "abstaining" };
  await requestVote(
    seat,
    answering(() => abstention),
    REQUEST,
  );
  expect(await seat.member.leave(seat, REQUEST, false)).toBe("released");
});
