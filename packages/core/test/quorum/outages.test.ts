import { expect, test } from "vitest";
import { refusedConnection } from "../support/faulty-provider.ts";
import { attempt, granted, testQuorum } from "./members.ts";

test("G-15 members that were unreachable on first use vote once they are reachable", async () => {
  const { members, provider } = testQuorum();
  for (const member of members) member.joining = () => Promise.reject(refusedConnection());
  const during = await provider.tryAcquire(attempt("during")).catch(() => undefined);
  expect(during?.granted).not.toBe(true);

  for (const member of members) member.joining = undefined;
  expect(await granted(provider.tryAcquire(attempt("after")))).toMatchObject({ holderId: "after" });
});
