import { setTimeout as sleepMs } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { acquireMany } from "./member-fault.ts";

test("a rejected acquire counts as a failed attempt, and its name is not reused", async () => {
  const names: string[] = [];
  const client = {
    acquire: async (name: string) => {
      names.push(name);
      if (names.length === 2) throw new Error("refused");
    },
    release: () => undefined,
    close: async () => {},
  };
  const reply = await acquireMany(client, { acquires: 4, allMsMax: 5_000, eachMsMax: 1_000 });
  expect(reply).toMatchObject({ attempted: 4, succeeded: 3 });
  const [first, second, third] = names;
  expect(second).toBe(first);
  expect(third).not.toBe(first);
});

test("a single slow acquire affects the maximum but not the percentiles", async () => {
  let calls = 0;
  const client = {
    acquire: async () => {
      calls += 1;
      if (calls === 7) await sleepMs(60);
    },
    release: () => undefined,
    close: async () => {},
  };
  const reply = await acquireMany(client, { acquires: 1_000, allMsMax: 5_000, eachMsMax: 1_000 });
  expect(reply.p99Us).toBeLessThan(50_000);
  expect(reply.maxUs).toBeGreaterThan(50_000);
});

test("a library that hangs is abandoned after the timeout", async () => {
  const client = {
    acquire: () => new Promise<void>(() => {}),
    release: () => undefined,
    close: async () => {},
  };
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const [reply] = await Promise.all([
    acquireMany(client, { acquires: 1_000, allMsMax: 900, eachMsMax: 600 }),
    vi.runAllTimersAsync(),
  ]);
  expect(reply).toMatchObject({ attempted: 2, succeeded: 0, p50Us: Number.NaN });
  // The duration of a failed acquire counts too.
  expect(reply.maxUs).toBeGreaterThan(50_000);
});
