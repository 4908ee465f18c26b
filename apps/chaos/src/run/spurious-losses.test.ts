import type { CheckOptions, HistoryEvent } from "@holdfast/history";
import { expect, test } from "vitest";
import { spuriousLosses } from "./spurious-losses.ts";

const OPTIONS = { settleMs: 1_000 };

/** A lease with a TTL of one second that is lost 500 ms after the request. */
function lostHold({ atMs, acquire = "acquire, no timeout", why = "absent" }: Loss): HistoryEvent[] {
  const who = { process: "w1", client: "w1.0", hold: "w1/1", name: "orders" };
  const at = (ms: number): number => (atMs + ms) * 1e6;
  return [
    {
      ...who,
      atNs: at(0),
      operation: "acquire",
      phase: "invoke",
      ttlMs: 1_000,
      detail: acquire,
    },
    { ...who, atNs: at(1), operation: "acquire", phase: "ok", validUntilNs: at(900) },
    { ...who, atNs: at(500), operation: "lost", phase: "ok", detail: why },
  ];
}

/** A lease that is valid for 900 ms, and whose release reports after `afterMs` that the lock is gone. */
function failedRelease(atMs: number, afterMs = 500): HistoryEvent[] {
  const [requested, granted] = lostHold({ atMs }) as [HistoryEvent, HistoryEvent];
  const { process, client, hold, name } = requested;
  const release = { process, client, hold, name, operation: "release" } as const;
  return [
    requested,
    granted,
    { ...release, atNs: (atMs + 100) * 1e6, phase: "invoke" },
    { ...release, atNs: (atMs + afterMs) * 1e6, phase: "fail" },
  ];
}

interface Loss {
  readonly atMs: number;
  readonly acquire?: string;
  readonly why?: string;
}

/** A fault from 10 s to 11 s. */
function fault(id = "server-paused"): readonly HistoryEvent[] {
  const who = { process: "chaos", client: "", hold: "f1", name: "", phase: "ok" } as const;
  return [
    { ...who, atNs: 10_000e6, operation: "fault", detail: id },
    { ...who, atNs: 11_000e6, operation: "heal" },
  ];
}

function found(
  history: readonly HistoryEvent[],
  options: CheckOptions = OPTIONS,
): readonly string[] {
  const inOrder = history.toSorted((one, other) => one.atNs - other.atNs);
  return spuriousLosses(inOrder, options).map(({ rule, message }) => `${rule}: ${message}`);
}

test.each([
  ["before every fault", 9_000],
  ["when the last fault has settled", 12_001],
])("a renewed lock that is lost %s is a spurious loss", (_, atMs) => {
  expect(found([...lostHold({ atMs }), ...fault()])).toEqual([
    "spurious-loss: w1/1 was renewed and lost without a fault: absent",
  ]);
});

test.each([
  ["that is held when a fault begins", { atMs: 9_800 }],
  ["that was requested before a fault had settled", { atMs: 11_900 }],
  ["that is not renewed", { atMs: 1_000, acquire: "acquire, no timeout, not renewed" }],
  ["that expires after a short TTL", { atMs: 1_000, why: "expired" }],
])("the loss of a lock %s is not reported as spurious", (_, loss) => {
  expect(found([...lostHold(loss), ...fault()])).toEqual([]);
});

test.each([
  ["without a fault", 1_000, "data-lost"],
  ["while connections are reset", 10_100, "connections-reset"],
])("G-17 a release that reports a loss %s is a spurious loss", (_, atMs, id) => {
  expect(found([...failedRelease(atMs), ...fault(id)])).toEqual([
    expect.stringMatching(/^spurious-loss: the release of w1\/1 reported a loss/),
  ]);
});

test("a release may report a loss after the deadline, a loss of data or the end of a session", () => {
  expect(found(failedRelease(1_000, 901))).toEqual([]);
  expect(found([...failedRelease(10_100), ...fault("data-lost")])).toEqual([]);
  const reset = [...failedRelease(10_100), ...fault("connections-reset")];
  expect(found(reset, { ...OPTIONS, endsBy: "session" })).toEqual([]);
});
