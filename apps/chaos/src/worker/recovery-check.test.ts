import { expect, test } from "vitest";
import type { SubjectClient } from "../subject.ts";
import { checkRecovery } from "./recovery-check.ts";

function clientThatFails(count: number): SubjectClient {
  let left = count;
  return {
    acquire: async ({ name }) => {
      left -= 1;
      if (left >= 0) return { refused: "fail", detail: "BACKEND_REJECTED" };
      return { name, release: async () => "ok" };
    },
    close: async () => {},
  };
}

test("G-15 reports a running client that does not recover after a new client succeeds", async () => {
  const failures = await checkRecovery({
    clients: [clientThatFails(1), clientThatFails(Number.POSITIVE_INFINITY)],
    openClient: async () => clientThatFails(2),
    prefix: "w1",
    ttlMs: 1_000,
    recoveryMs: 2_000,
    signal: new AbortController().signal,
  });
  expect(failures).toEqual(["w1/1 was not acquired within 2000 ms: BACKEND_REJECTED"]);
});
