import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { describe, expect, onTestFinished, test } from "vitest";
import {
  createLocks,
  type LockError,
  type LocksOptions,
  type ManagedLease,
} from "../../src/index.ts";
import type { RenewOutcome, Standby, StandbyReport } from "../../src/provider.ts";
import { faultyProvider, settled, unknownFault } from "../support/faulty-provider.ts";
import { after } from "../support/two-clients.ts";

/** With a TTL of 3 s, the first renewal is due after 1 s and the lease ends after 2,938 ms. */
const TTL_MS = 3_000;
const BLOCKED = "the event loop was blocked, or the process paused, for at least 4000 ms";

/** A provider with a standby. `report` records an outcome as the worker thread would. */
function withStandby(options: Partial<LocksOptions> = {}) {
  const faulty = faultyProvider();
  const { clock } = faulty;
  const reports: StandbyReport[] = [];
  const standby: Standby = {
    cover: () => undefined,
    uncover: () => undefined,
    takeReports: () => (reports.length === 0 ? undefined : reports.splice(0)),
  };
  const report = (outcome: RenewOutcome): void => {
    reports.push({ outcome, atMs: clock.monotonicMs(), isStandby: true });
  };
  const locks = createLocks({ provider: { ...faulty, standby }, ttlMs: TTL_MS, ...options });
  return { clock, locks, report, renewals: faulty.renewals };
}

describe("the error of a lease that expired while the event loop was blocked", () => {
  test("reports the length of the block and suggests blockedMsMax", async () => {
    const provider = faultyProvider();
    const lease = await createLocks({ provider, ttlMs: TTL_MS }).acquire("a");
    provider.clock.stall(5_000);
    expect(() => lease.assertValid()).toThrow(`${BLOCKED}; raise ttlMs, or set blockedMsMax`);
  });

  test("reports that the block exceeded blockedMsMax if there is a worker thread", async () => {
    const { clock, locks } = withStandby();
    const lease = await locks.acquire("a");
    clock.stall(5_000);
    expect(() => lease.assertValid()).toThrow(
      `${BLOCKED}; the worker thread covers only blocks up to blockedMsMax`,
    );
  });

  test("reports a failed renewal by the worker thread", async () => {
    const { clock, locks, report } = withStandby();
    const lease = await locks.acquire("a");
    clock.stall(2_000);
    report({ status: "unknown", cause: unknownFault() });
    clock.stall(3_000);
    expect(() => lease.assertValid()).toThrow(`${BLOCKED}, and the last renewal failed`);
  });
});

test("a renewal by the worker thread is published, and does not postpone the overdue renewal", async () => {
  const events: unknown[] = [];
  const listener = (event: unknown) => events.push(event);
  subscribe("holdfast:renewed", listener);
  onTestFinished(() => void unsubscribe("holdfast:renewed", listener));
  const { clock, locks, report, renewals } = withStandby();
  const lease = await locks.acquire("a");
  clock.stall(2_000);
  report({ status: "renewed", sentAtMs: 2_000, validMs: TTL_MS, fencingToken: undefined });
  clock.stall(100);
  expect(lease.validForMs).toBe(2_838);
  await clock.advance(0);
  expect(events[0]).toMatchObject({ name: "a", status: "renewed", byThread: true });
  expect(renewals).toHaveLength(1);
});

test("a lock that the worker thread reports as lost no longer counts toward leasesMax", async () => {
  const { locks, report } = withStandby({ limits: { leasesMax: 1 } });
  const lease = await locks.acquire("a");
  report({ status: "lost", why: "deleted" });
  expect(lease.validForMs).toBe(0);
  expect((lease.signal.reason as LockError).why).toBe("deleted");
  expect(await locks.tryAcquire("b")).toBeDefined();
});

test.each([
  { call: "renew", send: (lease: ManagedLease) => lease.renew() },
  { call: "extend", send: (lease: ManagedLease) => lease.extend(60_000) },
])("$call resolves although a block delays the reading of its response", async ({ send }) => {
  const provider = faultyProvider();
  const { clock } = provider;
  const lease = await createLocks({ provider, ttlMs: TTL_MS }).acquire("a");
  // The response is read just after the timers that the block has delayed.
  provider.faults.renew = (_, real) => real().finally(() => after(clock, 1_201));
  const result = settled(send(lease));
  await clock.advance(0);
  clock.stall(1_200);
  await clock.advance(1);
  expect(await result).toEqual({ value: expect.any(Number) });
  expect(provider.renewals).toHaveLength(1);
});
