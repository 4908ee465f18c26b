import { expect, test } from "vitest";
import { createLocks } from "../../src/index.ts";
import { holders, testQuorum } from "./members.ts";

test("G-02 a release that the members applied without responding is not reported as a loss", async () => {
  const { clock, members, provider } = testQuorum();
  const lease = await createLocks({ provider }).acquire("a");
  for (const member of members) member.behave("cut", "release");
  const releasing = lease.release();
  await clock.advance(0);
  for (const member of members) member.behave("up");
  await clock.advance(1_000);
  expect([await releasing, await holders(members)]).toEqual(["unknown", []]);
});

test.each([
  [1, "released"],
  [2, "absent"],
])("G-02 the release of a lock that %i of 3 members have lost is %s", async (count, outcome) => {
  const { members, provider } = testQuorum();
  const lease = await createLocks({ provider }).acquire("a");
  for (const member of members.slice(0, count)) member.restartEmpty();
  expect(await lease.release()).toBe(outcome);
});
