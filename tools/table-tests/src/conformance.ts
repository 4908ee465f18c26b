import { runConformance } from "@holdfast/conformance";
import { createLocks } from "@holdfast/core";
import { problemsOf } from "@holdfast/history";
import { startFaultProxy } from "@holdfast/test-servers";
import { afterAll, describe, test } from "vitest";
import { heldNames } from "./clients.ts";
import type { SubjectOptions, TableSubject } from "./subject.ts";

/** Generous, because the machine may be busy. */
const HISTORY_BOUNDS = {
  noticeMs: 1_000,
  wakeUpMs: 5_000,
  handOffMs: 5_000,
  crashHandOffMs: 5_000,
  deliveryMs: 1_000,
};

/** Registers the conformance suite, and stops the subject after it. A short timeout makes the outage cases faster. */
export async function testConformance(
  subject: TableSubject,
  options: SubjectOptions = { commandTimeoutMs: 1_000 },
): Promise<void> {
  const { name, server, address } = subject;
  const url = subject.urlOf(address);
  const proxy = await startFaultProxy({ target: address });
  const observer = subject.open(url);
  const observerLocks = createLocks({ provider: observer });
  await observerLocks.using("create-table", () => undefined);
  await runConformance({
    runner: { describe, test, after: afterAll },
    harness: {
      name,
      revision: 3,
      open: async ({ answerMs } = {}) =>
        answerMs === undefined
          ? subject.open(subject.urlOf(proxy), options)
          : subject.open(url, { commandTimeoutMs: answerMs }),
      faults: {
        hang: () => server.pause(),
        resume: () => server.resume(),
        loseReplies: async () => proxy.drop("to-client"),
        heal: () => proxy.heal(),
        killConnections: async () => proxy.reset(),
        delayReplies: async (delayMs) => proxy.delay("to-client", delayMs),
        forget: async () => void (await subject.remove()),
        deleteOutside: async (lockName) => void (await subject.remove(lockName)),
      },
      child: { module: subject.childModule, env: { HOLDFAST_TEST_URL: url } },
      leftovers: () => heldNames(observer, ""),
      checkHistory: (events) => problemsOf(events, HISTORY_BOUNDS),
      async close() {
        await observerLocks.close();
        await proxy.close();
        await subject.stop();
      },
    },
  });
}
