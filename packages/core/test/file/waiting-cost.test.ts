import { setImmediate } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { createLocks, file, manualClock } from "../../src/index.ts";
import { temporaryFolder } from "./modelled-platform.ts";

/** On Windows, more waiters overflow the buffer for file system events in one step, which wakes them all. */
const WAITER_COUNT = process.platform === "win32" ? 2 : 20;
const STEP_MS = 250;

test.each([
  ["exclusive locks", {}],
  ["permits", { atMost: 2, units: 2 }],
])(
  "G-14 after ten seconds, waiters for %s make at most two attempts a second",
  async (_, options) => {
    const [folder, clock] = [temporaryFolder(), manualClock()];
    const open = () => {
      const provider = file({ folder, clock });
      const locks = createLocks({ provider });
      onTestFinished(async () => void (await locks.close({ timeoutMs: 0 })));
      return { locks, attempts: vi.spyOn(provider, "tryAcquire") };
    };
    /** Lets file system events arrive as the time passes. */
    const pass = async (totalMs: number): Promise<void> => {
      for (let passedMs = 0; passedMs < totalMs; passedMs += STEP_MS) {
        await clock.advance(STEP_MS);
        await setImmediate();
      }
    };
    const held = await open().locks.acquire("a", options);
    const waiters = Array.from({ length: WAITER_COUNT }, open);
    const stop = new AbortController();
    const { signal } = stop;
    const waits = waiters.map(({ locks }) =>
      locks.acquire("a", { ...options, waitMs: 60_000, signal }),
    );
    await pass(10_000);
    for (const { attempts } of waiters) attempts.mockClear();
    await pass(10_000);
    const counts = waiters.map(({ attempts }) => attempts.mock.calls.length);
    expect(Math.max(...counts)).toBeLessThanOrEqual(20);

    // The clock stands still, so only an event can wake the next holder.
    await held.release();
    const next = await Promise.race(waits);
    stop.abort();
    await Promise.allSettled(waits);
    await next.release();
  },
);
