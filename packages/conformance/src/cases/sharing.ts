import assert from "node:assert/strict";
import type { LockManager, ManagedLease } from "@holdfast/core";
import { assertExclusive, assertRefused } from "../assert-exclusive.ts";
import type { CaseContext } from "../case-context.ts";
import type { ConformanceCase } from "../conformance-case.ts";
import { capability, member, needs, sharing } from "../needs.ts";
import { rejectsWith } from "../rejects-with.ts";
import {
  aborts,
  connect,
  eventually,
  isQueued,
  JOIN_BOUND_MS,
  nextTurn,
  pause,
  settlesWithin,
} from "../waits.ts";

/** The time allowed for the next waiter to acquire a free lock. */
const TURN_BOUND_MS = 3_000;

async function clients(context: CaseContext, count: number): Promise<readonly LockManager[]> {
  return Promise.all(Array.from({ length: count }, () => context.locks()));
}

/** Shared locks and semaphores, tested through core. */
export const sharingCases: readonly ConformanceCase[] = [
  {
    id: "share-readers",
    invariants: ["G-01"],
    title: "readers of several clients hold a lock together, and a writer holds it exclusively",
    skip: sharing("any"),
    async run(context) {
      const [locks, other] = [await context.locks(), await context.locks()];
      const name = context.name();
      const readers = await Promise.all(
        [locks, locks, other].map((each) => each.acquire(name, { shared: true })),
      );
      assertRefused(await locks.tryAcquire(name), ...readers);
      assert.equal(await other.tryAcquire(name), undefined);
      for (const reader of readers) reader.assertValid();
      for (const reader of readers) assert.equal(await reader.release(), "released");
      const writer = await locks.acquire(name);
      assertRefused(await locks.tryAcquire(name, { shared: true }), writer);
      assert.equal(await other.tryAcquire(name, { shared: true }), undefined);
      await writer.release();
    },
  },
  {
    id: "share-writer-waits",
    invariants: ["G-07"],
    title: "continuously overlapping readers do not starve a writer",
    skip: sharing("any"),
    runsAlone: true,
    async run(context) {
      const readers = await clients(context, 3);
      const writer = await context.locks();
      const observer = await context.open();
      await connect(observer);
      const name = context.name();
      let isOver = false;
      const first = await Promise.all(readers.map((each) => each.acquire(name, { shared: true })));
      const overlapping = readers.map(async (locks, index) => {
        for (let held: ManagedLease | undefined = first[index]; held !== undefined;) {
          const next: ManagedLease | undefined = isOver
            ? undefined
            : await locks.acquire(name, { shared: true, waitMs: 30 }).catch(() => undefined);
          await held.release();
          held = next ?? (isOver ? undefined : await locks.acquire(name, { shared: true }));
          await nextTurn();
        }
      });
      const acquiring = writer.acquire(name).finally(() => {
        isOver = true;
      });
      const write = async (): Promise<void> => {
        // With compare-and-swap, the writer blocks new readers only after it has won a race against their writes.
        const joining = eventually(
          JOIN_BOUND_MS,
          "the backend has queued the writer",
          async () => isOver || (await isQueued(observer, name, 1).catch(() => false)),
        );
        await Promise.race([acquiring, joining]);
        const lease = await settlesWithin(TURN_BOUND_MS, "the writer", acquiring);
        await lease.release();
      };
      await Promise.all([write(), ...overlapping]);
    },
  },
  {
    id: "share-opens",
    invariants: ["G-07"],
    title: "all readers that wait for a writer acquire the lock together",
    skip: sharing("any"),
    async run(context) {
      const [writer, ...readers] = await clients(context, 5);
      const name = context.name();
      const lease = await writer?.acquire(name);
      let [insideCount, mostCount] = [0, 0];
      const reading = readers
        .flatMap((locks) => [locks, locks])
        .map((locks) =>
          locks.using(
            name,
            async () => {
              insideCount += 1;
              mostCount = Math.max(mostCount, insideCount);
              await eventually(
                TURN_BOUND_MS,
                "all readers hold the lock",
                () => mostCount === 2 * readers.length,
              );
              insideCount -= 1;
            },
            { shared: true },
          ),
        );
      await pause(50);
      assert.equal(mostCount, 0, "a reader acquired the lock while the writer held it");
      await lease?.release();
      await settlesWithin(2 * TURN_BOUND_MS, "all callers finish", Promise.all(reading));
    },
  },
  {
    id: "share-places",
    invariants: ["G-01", "G-07", "G-13"],
    title: "a semaphore never exceeds atMost, and every waiter gets a permit",
    skip: sharing("counted"),
    async run(context) {
      const many = await clients(context, 6);
      const name = context.name();
      const inside = new Set<ManagedLease>();
      let [mostCount, turnCount] = [0, 0];
      const turns = many
        .flatMap((locks) => [locks, locks, locks])
        .map((locks) =>
          locks.using(
            name,
            async (lease) => {
              assertExclusive(inside.add(lease), 3);
              mostCount = Math.max(mostCount, inside.size);
              // On a slow backend, a short hold could end before the next grant arrives.
              await eventually(TURN_BOUND_MS, "a second caller gets a permit", () => mostCount > 1);
              await pause(5);
              inside.delete(lease);
              turnCount += 1;
            },
            { atMost: 3 },
          ),
        );
      await settlesWithin(6 * TURN_BOUND_MS, "all callers finish", Promise.all(turns));
      assert.equal(turnCount, 18);
      assert.ok(mostCount <= 3, `${mostCount} holders exceeded the limit`);
    },
  },
  {
    id: "share-ticket",
    invariants: ["G-05"],
    title: "another client can adopt a shared lease without affecting other readers",
    skip: needs(sharing("any"), capability("transferable", true)),
    async run(context) {
      const [locks, other] = [await context.locks(), await context.locks()];
      const name = context.name();
      const beside = await locks.acquire(name, { shared: true });
      const leaving = await locks.acquire(name, { shared: true });
      const ticket = JSON.parse(JSON.stringify(leaving.detach()));
      const adopted = await other.adopt(ticket);
      await beside.release();
      assert.equal(await locks.tryAcquire(name), undefined);
      assert.equal(await adopted.release(), "released");
      await (await locks.acquire(name, { waitMs: 1_000 })).release();
    },
  },
  {
    id: "share-deleted",
    invariants: ["G-05", "G-08"],
    title: "breakLock removes all shared holders, and each detects the loss",
    skip: needs(sharing("any"), member("breakLock")),
    async run(context) {
      const [locks, other] = [await context.locks(), await context.locks()];
      const options = { shared: true, ttlMs: context.ttl(900) };
      const name = context.name();
      const readers = await Promise.all(
        [locks, locks, other].map((each) => each.acquire(name, options)),
      );
      const losses = readers.map(({ signal, ttlMs }) => aborts(ttlMs, "a reader's loss", signal));
      assert.equal(await other.breakLock(name, { any: true }), true);
      await Promise.all(losses);
      const writer = await locks.acquire(name, { waitMs: 1_000 });
      for (const reader of readers) assert.equal(await reader.release(), "absent");
      writer.assertValid();
      assert.equal(await writer.release(), "released");
    },
  },
  {
    id: "share-unsupported",
    invariants: ["G-12"],
    title: "an unsupported semaphore is rejected before any request is sent",
    skip: ({ capabilities: { sharing: declared } }) =>
      declared === "counted" ? "declares sharing: counted" : undefined,
    async run(context) {
      const probe = await context.probe();
      const locks = await context.locks({ provider: probe });
      await rejectsWith("UNSUPPORTED", locks.acquire(context.name(), { atMost: 3 }));
      assert.equal(probe.asked, 0);
    },
  },
];
