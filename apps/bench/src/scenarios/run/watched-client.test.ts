import type { LockSight } from "@holdfast/backends/bench/lock-sight";
import { memory } from "@holdfast/backends/memory/memory";
import { expect, test, vi } from "vitest";
import { mergeLockReports, watchedClient } from "./watched-client.ts";

/** The latest report. */
let locks: readonly LockSight[] = [];
const report = (now: readonly LockSight[]): void => {
  locks = now;
};

test("holders and waiters are reported until the lock is released", async () => {
  const client = watchedClient(await memory.open({ urls: [] }), "memory", report);
  const first = await client.acquire("a");
  const second = client.acquire("a");
  const row = { name: "a", strategy: "memory", waiting: 1, holding: 1 };
  const state = { held: true, fencingToken: expect.stringMatching(/^\d+$/) };
  await vi.waitFor(() => expect(locks).toMatchObject([{ ...row, state }]), 5_000);
  await client.release("a", first);
  await client.release("a", await second);
  await vi.waitFor(() => expect(locks).toEqual([]), 5_000);
  await client.close();
});

test("a callback-based library without inspect() is monitored too", async () => {
  let end: () => void = () => {};
  const busy = new Promise<void>((resolve) => {
    end = resolve;
  });
  const client = watchedClient(
    {
      acquire: () => Promise.reject(new Error("taken")),
      release: () => undefined,
      using: async (_name, work) => work(),
      close: async () => {},
    },
    "mine",
    report,
  );
  await expect(client.acquire("a")).rejects.toThrow("taken");
  const used = client.using?.("a", () => busy);
  const row = { name: "a", strategy: "mine", waiting: 0, holding: 1 };
  await vi.waitFor(() => expect(locks).toEqual([row]), 5_000);
  end();
  await used;
  await vi.waitFor(() => expect(locks).toEqual([]), 5_000);
});

test("reports are merged into one row per lock, sorted by the number of waiters", () => {
  const state = { held: true, fencingToken: "7" };
  const rows = mergeLockReports([
    { name: "a", strategy: "redis-ioredis", waiting: 1, holding: 0 },
    { name: "b", strategy: "redis-ioredis", waiting: 2, holding: 1, state },
    { name: "b", strategy: "redis-ioredis", waiting: 3, holding: 0 },
    { name: "b", strategy: "etcd", waiting: 0, holding: 1 },
  ]);
  expect(rows).toEqual([
    { name: "b", strategy: "redis-ioredis", waiting: 5, holding: 1, state },
    { name: "a", strategy: "redis-ioredis", waiting: 1, holding: 0 },
    { name: "b", strategy: "etcd", waiting: 0, holding: 1 },
  ]);
});
