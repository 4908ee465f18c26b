import { describe, expect, test, vi } from "vitest";
import { createLocks, manualClock, quorum } from "../../src/index.ts";
import { settled } from "../support/faulty-provider.ts";
import { at, attempt, faultyMember, granted, holders, membersWithTurns } from "./members.ts";

const LONG = { ttlMs: 30_000, waitMs: 600_000 };
/** The default of `backoffMsMax`. */
const POLL_MS_MAX = 100;

/** Holds `a` while a second client has waited for five seconds. The first `queueCount` members have a turn queue. */
async function contended({ queueCount = 3, sessionCount = 0, shared = false } = {}) {
  const clock = manualClock();
  const members = [
    ...membersWithTurns(clock, queueCount),
    ...[1, 2, 3].slice(queueCount).map((number) => faultyMember(clock, number)),
  ];
  for (const member of members.slice(3 - sessionCount)) {
    Object.assign(member, { capabilities: { ...member.capabilities, endsBy: "session" } });
  }
  const open = () => createLocks({ provider: quorum(members) });
  const lease = await open().acquire("a", LONG);
  const waiter = { isGranted: false };
  void settled(open().acquire("a", { ...LONG, shared })).then(({ value }) => {
    waiter.isGranted = value !== undefined;
  });
  await clock.advance(5_000);
  for (const { acquires } of members) acquires.length = 0;
  const reads = members.map((member) => vi.spyOn(member, "inspect"));
  const readCounts = () => reads.map(({ mock }) => mock.calls.length);
  return { clock, members, lease, waiter, open, reads, readCounts };
}

describe.each([3, 1, 0])("with %i turn queues", (queueCount) => {
  test("G-14 an idle waiter reads each member at most 20 times a second, and requests no vote", async () => {
    const { clock, members, readCounts } = await contended({ queueCount });
    await clock.advance(10_000);
    expect(Math.max(...readCounts())).toBeLessThanOrEqual(queueCount > 0 ? 100 : 200);
    expect(members.flatMap(({ acquires }) => acquires)).toEqual([]);
  });

  test("a wait that times out after a poll reports every member", async () => {
    const { clock, open } = await contended({ queueCount });
    const waiting = settled(open().acquire("a", { ...LONG, waitMs: 1_000 }));
    await clock.advance(1_000);
    const { error } = await waiting;
    expect(error?.code).toBe("WAIT_TIMEOUT");
    expect(error?.votes?.map(({ member }) => member)).toHaveLength(3);
    expect(error?.votes?.filter(({ answer }) => answer === "held").length).toBeGreaterThan(1);
  });

  test.each([0, 1, 2])("a release that misses member %i does not delay a waiter", async (index) => {
    const { clock, members, lease, waiter } = await contended({ queueCount });
    at(members, index).behave("silent", "release");
    await lease.release();
    await clock.advance(POLL_MS_MAX);
    expect(waiter.isGranted).toBe(true);
  });

  test.each([0, 1, 2])("a waiter leaves member %i to the holder's repair", async (index) => {
    const { clock, members, lease } = await contended({ queueCount });
    const lacking = at(members, index);
    await lacking.breakLock("a", { incarnation: "any" });
    await clock.advance(3_000);
    await lease.renew();
    await clock.advance(POLL_MS_MAX);
    expect(await holders(members)).toEqual([1, 2, 3]);
    expect(lacking.acquires).toMatchObject([{ restore: expect.any(BigInt) }]);
  });

  test("G-14 reads do not pile up on a hung member, and resume when it responds", async () => {
    const { clock, reads, readCounts } = await contended({ queueCount });
    const waiting: (() => void)[] = [];
    at(reads, 2).mockImplementation(
      (name) => new Promise((resolve) => waiting.push(() => resolve({ name, held: true }))),
    );
    await clock.advance(2_000);
    const count = waiting.length;
    await clock.advance(60_000);
    expect(waiting).toHaveLength(count);
    for (const respond of waiting) respond();
    await clock.advance(POLL_MS_MAX);
    expect(at(readCounts(), 2)).toBeGreaterThan(count);
  });
});

test("a waiting reader joins readers although one member missed the writer's release", async () => {
  const { clock, members, lease, waiter, open } = await contended({ shared: true });
  at(members, 0).behave("silent", "release");
  await lease.release();
  await open().acquire("a", { ...LONG, shared: true });
  await clock.advance(POLL_MS_MAX);
  expect(waiter.isGranted).toBe(true);
});

test("a session member is read only while another member lacks the lock", async () => {
  const { clock, members, readCounts } = await contended({ sessionCount: 1 });
  await clock.advance(1_000);
  expect(readCounts()).toEqual([10, 10, 0]);
  await at(members, 0).breakLock("a", { incarnation: "any" });
  await clock.advance(1_000);
  expect(readCounts()).toEqual([20, 20, 10]);
  expect(at(members, 0).acquires).toEqual([]);
});

test("G-09 an abort ends a poll that is waiting for hung members", async () => {
  const { members, reads } = await contended({ queueCount: 0 });
  for (const read of reads) read.mockReturnValue(new Promise(() => undefined));
  const controller = new AbortController();
  const provider = quorum(members);
  await granted(provider.tryAcquire(attempt("earlier", { name: "b" })));
  const poll = provider.tryAcquire(attempt("mine", { isPoll: true, signal: controller.signal }));
  controller.abort();
  await expect(poll).rejects.toMatchObject({ code: "ABORTED", outcome: "not-applied" });
});
