import type { LockClient } from "@holdfast/backends/bench/strategy";
import { asyncMutex } from "@holdfast/backends/memory/async-mutex";
import { expect, onTestFinished, test, vi } from "vitest";
import { hostUs } from "../../harness/machine/host-clock.ts";
import { contend } from "./contend.ts";

const SLICE_US = 2_000;
/** A slice can end between any two steps. Many short slices cover most of these cases. */
const SLICE_COUNT = 50;

/** Stops the host clock, so that a paused process cannot miss its slice. Returns a function that advances the clock. */
function stopHostClock(): (ms: number) => void {
  let nowMs = 0;
  const spy = vi
    .spyOn(process, "hrtime")
    .mockImplementation(() => [Math.floor(nowMs / 1_000), (nowMs % 1_000) * 1e6]);
  onTestFinished(() => spy.mockRestore());
  return (ms) => {
    nowMs += ms;
  };
}

test("no request starts after the end of a slice, and no wait is negative", async () => {
  const client = await asyncMutex.open({ urls: [] });
  for (let slice = 0; slice < SLICE_COUNT; slice += 1) {
    const fromUs = hostUs();
    const untilUs = fromUs + SLICE_US;
    const request = { name: "bench", contenders: 8, holdMs: 0, fromUs, untilUs };
    const { leases, unfinishedWaits, failureCount } = await contend(client, request);
    expect(failureCount).toBe(0);
    expect(unfinishedWaits.every(({ waitUs }) => waitUs > 0)).toBe(true);
    for (const { requestedUs, grantedUs, releasedUs } of leases) {
      expect(requestedUs).toBeLessThan(untilUs);
      expect(requestedUs).toBeLessThanOrEqual(grantedUs);
      expect(grantedUs).toBeLessThanOrEqual(Math.min(releasedUs, untilUs));
    }
  }
});

test("a rejected acquire counts as a failure, and the contender continues", async () => {
  const advance = stopHostClock();
  const fromUs = hostUs();
  let calls = 0;
  const client = {
    acquire: async () => {
      calls += 1;
      advance(100);
      if (calls === 1) throw new Error("refused");
    },
    release: () => undefined,
    close: async () => {},
  };
  const untilUs = fromUs + 500_000;
  const request = { name: "bench", contenders: 1, holdMs: 1, fromUs, untilUs };
  const reply = await contend(client, request);
  expect(reply.failureCount).toBe(1);
  expect(reply.leases.length).toBeGreaterThan(0);
});

/** Rejects the first `refusals` calls, and grants the others. Each call takes `callMs` of host time. */
function refusing(refusals: number, callMs: number): LockClient {
  const advance = stopHostClock();
  let calls = 0;
  return {
    acquire: async () => {
      calls += 1;
      advance(callMs);
      if (calls > refusals) return;
      throw new Error("refused");
    },
    release: () => undefined,
    close: async () => {},
  };
}

test("a wait spans rejected acquires, from the first request to the grant", async () => {
  const client = refusing(2, 30);
  const fromUs = hostUs();
  const request = { name: "bench", contenders: 1, holdMs: 1, fromUs, untilUs: fromUs + 500_000 };
  const { leases, failureCount } = await contend(client, request);
  expect(failureCount).toBe(2);
  const waitsUs = leases.map(({ requestedUs, grantedUs }) => grantedUs - requestedUs);
  expect(waitsUs[0]).toBeGreaterThan(60_000);
  // The second wait does not include the failures.
  expect(waitsUs[1]).toBeLessThan(60_000);
});

test("if every acquire rejects, the wait lasts until the end of the slice", async () => {
  const never = refusing(Number.POSITIVE_INFINITY, 30);
  const fromUs = hostUs();
  const request = { name: "bench", contenders: 2, holdMs: 1, fromUs, untilUs: fromUs + 600_000 };
  const { leases, unfinishedWaits, abandonedCount } = await contend(never, request);
  expect(leases).toEqual([]);
  expect(abandonedCount).toBe(0);
  expect(unfinishedWaits).toHaveLength(2);
  for (const { waitUs } of unfinishedWaits) expect(waitUs).toBeGreaterThan(300_000);
});

test("a contender that is never granted the lock is abandoned, and its wait is recorded", async () => {
  stopHostClock();
  let calls = 0;
  const client = {
    acquire: () => {
      calls += 1;
      return calls > 1 ? new Promise<void>(() => {}) : Promise.resolve();
    },
    release: () => undefined,
    close: async () => {},
  };
  const fromUs = hostUs();
  const request = { name: "bench", contenders: 3, holdMs: 1, fromUs, untilUs: fromUs + 300_000 };
  const reply = await contend(client, request);
  expect(reply).toMatchObject({ abandonedCount: 3, lateCount: 0, failureCount: 0 });
  expect(reply.leases).toHaveLength(1);
  expect(reply.unfinishedWaits).toHaveLength(3);
  for (const { waitUs } of reply.unfinishedWaits) expect(waitUs).toBeGreaterThan(0);
});
