import { expect, onTestFinished, test } from "vitest";
import { createLocks, file, manualClock } from "../../src/index.ts";
import { temporaryFolder } from "./modelled-platform.ts";

/** Three clients with separate providers, like three processes. */
function setUp(options: { backoffMsMin?: number } = {}) {
  const folder = temporaryFolder();
  const clock = manualClock();
  const open = () => {
    const locks = createLocks({ provider: file({ folder, clock }), ...options });
    onTestFinished(async () => void (await locks.close()));
    return locks;
  };
  return { clock, holder: open(), waiter: open(), latecomer: open() };
}

const WAITERS = [
  { who: "writer", usual: { shared: true }, wanted: {} },
  { who: "large request", usual: { atMost: 4 }, wanted: { atMost: 4, units: 3 } },
  { who: "request with a lower limit", usual: { atMost: 6 }, wanted: { atMost: 2 } },
];

test.each(WAITERS)(
  "G-07 a waiting $who is not overtaken, even with a long backoff",
  async ({ usual, wanted }) => {
    const { clock, holder, waiter, latecomer } = setUp({ backoffMsMin: 5_000 });
    const held = [await holder.acquire("a", usual), await holder.acquire("a", usual)];
    const waiting = waiter.acquire("a", wanted);
    for (let step = 0; step < 8; step += 1) {
      await clock.advance(400);
      expect(await latecomer.tryAcquire("a", usual)).toBeUndefined();
    }
    for (const lease of held) await lease.release();
    await clock.advance(300);
    await (await waiting).release();
    expect(await latecomer.tryAcquire("a")).toBeDefined();
  },
);

test.each(WAITERS)(
  "a $who that does not wait, or stops waiting, blocks no other request",
  async ({ usual, wanted }) => {
    const { clock, holder, waiter, latecomer } = setUp();
    await Promise.all([holder.acquire("a", usual), holder.acquire("a", usual)]);
    expect(await waiter.tryAcquire("a", wanted)).toBeUndefined();
    expect(await latecomer.tryAcquire("a", usual)).toBeDefined();
    const timedOut = waiter
      .acquire("a", { ...wanted, waitMs: 500 })
      .catch((error: unknown) => error);
    await clock.advance(500);
    expect(await timedOut).toMatchObject({ code: "WAIT_TIMEOUT" });
    expect(await latecomer.tryAcquire("a", usual)).toBeDefined();
  },
);

test("G-07 a waiting reader precedes a later writer, unless it is paused for over a second", async () => {
  const { clock, holder, waiter, latecomer } = setUp();
  const lease = await holder.acquire("a");
  waiter.acquire("a", { shared: true }).catch(() => undefined);
  await clock.advance(200);
  await lease.release();
  expect(await latecomer.tryAcquire("a")).toBeUndefined();
  clock.stall(1_100);
  expect(await latecomer.tryAcquire("a")).toBeDefined();
});

test("G-13 a lowered limit counts the permits granted under the old limit", async () => {
  const { holder, latecomer } = setUp();
  await holder.acquire("a", { atMost: 6, units: 2 });
  expect(await latecomer.tryAcquire("a", { atMost: 3 })).toBeDefined();
  expect(await latecomer.tryAcquire("a", { atMost: 3 })).toBeUndefined();
});

test("a reader behind a writer of the same process enters when the writer times out", async () => {
  const { clock, holder, waiter } = setUp();
  await holder.acquire("a", { shared: true });
  waiter.acquire("a", { waitMs: 500 }).catch(() => undefined);
  const reader = waiter.acquire("a", { shared: true, waitMs: 650 });
  await clock.advance(650);
  (await reader).assertValid();
});
