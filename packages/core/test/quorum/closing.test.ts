import { expect, test, vi } from "vitest";
import { rankMembers } from "../../src/built-in/quorum/contention/contention.ts";
import { manualClock, quorum } from "../../src/index.ts";
import { refusedConnection } from "../support/faulty-provider.ts";
import {
  at,
  attempt,
  type FaultyMember,
  granted,
  membersWithTurns,
  testQuorum,
} from "./members.ts";

/** Delays the response to the member's join until one of the returned functions is called. */
function delayJoin(member: FaultyMember) {
  const response = { resolve: (): void => {}, reject: (_error: Error): void => {} };
  const { asMember } = member;
  member.asMember = async (membership) => {
    const joined = await asMember(membership);
    await new Promise<void>((resolve, reject) => Object.assign(response, { resolve, reject }));
    return joined;
  };
  return response;
}

test("a renewal that ends after close() does not check a member for another holder", async () => {
  const { clock, members, provider } = testQuorum(3);
  const [slow, restarted, outvoted] = [at(members, 0), at(members, 1), at(members, 2)];
  await granted(outvoted.inner.tryAcquire(attempt("competitor")));
  const mine = attempt("mine");
  await granted(provider.tryAcquire(mine));
  restarted.restartEmpty();
  slow.behave("stopped", "renew");
  const renewing = provider.renew([mine]);
  await clock.advance(0);
  await provider[Symbol.asyncDispose]();
  const requestCounts = members.map(({ acquires }) => acquires.length);

  slow.resume();
  await renewing;
  await clock.advance(0);
  expect(members.map(({ acquires }) => acquires.length)).toEqual(requestCounts);
});

test("a member that joins after close() receives no request for its vote", async () => {
  const { clock, members, provider } = testQuorum(3);
  const late = at(members, 2);
  const join = delayJoin(late);
  const acquiring = provider.tryAcquire(attempt("mine"));
  await clock.advance(100);
  await granted(acquiring);
  await provider[Symbol.asyncDispose]();

  join.resolve();
  await clock.advance(0);
  expect(late.acquires).toEqual([]);
});

test("a renewal that waits for the members to join sends nothing after close()", async () => {
  const { clock, members, provider } = testQuorum(3);
  const joins = members.map(delayJoin);
  const renewing = provider.renew([attempt("adopted")]);
  await clock.advance(0);
  await provider[Symbol.asyncDispose]();

  at(joins, 0).resolve();
  at(joins, 1).resolve();
  at(joins, 2).reject(refusedConnection());
  await clock.advance(10_000);
  expect(await renewing).toMatchObject([{ status: "unknown" }]);
  expect(members.flatMap(({ renewals }) => renewals)).toEqual([]);
  expect(members.map((member) => member.joins.length)).toEqual([1, 1, 1]);
});

test("a reader whose lead refuses after close() does not inspect the lead's turns", async () => {
  const clock = manualClock();
  const members = membersWithTurns(clock);
  const provider = quorum(members);
  const inspections = members.map(({ turns }) => vi.spyOn(turns, "inspect"));
  const lead = leadOf(members);
  let refuse = (): void => {};
  lead.faults.acquire = () =>
    new Promise((resolve) => {
      refuse = () => resolve({ granted: false, why: "held" });
    });
  const reading = provider.tryAcquire(attempt("reader", { share: { units: 1, atMost: 2 } }));
  await clock.advance(0);
  await provider[Symbol.asyncDispose]();

  refuse();
  await reading;
  expect(inspections.flatMap(({ mock }) => mock.calls)).toEqual([]);
});

function leadOf(members: readonly FaultyMember[]): FaultyMember {
  const candidates = members.map(({ identity }) => ({ identity, isSilent: false }));
  return at(members, at(rankMembers("a", candidates), 0));
}
