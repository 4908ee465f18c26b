import { AsyncLocalStorage } from "node:async_hooks";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { expect, onTestFinished, test, vi } from "vitest";
import type { LockEvent } from "../../src/index.ts";
import { settled } from "../support/faulty-provider.ts";
import { after, twoClients } from "../support/two-clients.ts";

const request = new AsyncLocalStorage<string>();

function record(...channels: string[]) {
  const seen: (LockEvent & { channel: string; request: string | undefined })[] = [];
  for (const channel of channels) {
    const listener = (message: unknown): void => {
      seen.push({ ...(message as LockEvent), channel, request: request.getStore() });
    };
    subscribe(`holdfast:${channel}`, listener);
    onTestFinished(() => {
      unsubscribe(`holdfast:${channel}`, listener);
      request.disable();
    });
  }
  return seen;
}

test("every event of a contended call runs in its context and has its lease id", async () => {
  const { clock, locks } = twoClients();
  const seen = record("wait", "granted", "renewed", "released");
  for (const id of "ABC") void request.run(id, () => locks.using("a", () => after(clock, 4_000)));
  await clock.advance(12_000);
  for (const [index, id] of [..."ABC"].entries()) {
    const own = seen.filter((event) => event.request === id);
    expect(own).toMatchObject([
      { channel: "granted", mode: "exclusive" },
      { channel: "wait", result: "granted", waitedMs: index * 4_000 },
      { channel: "renewed" },
      { channel: "released", heldMs: 4_000 },
    ]);
    expect(seen.filter(({ leaseId }) => leaseId === own[0]?.leaseId)).toEqual(own);
  }
});

test("calls that send no request also publish an outcome event", async () => {
  const { clock, locks } = twoClients();
  const seen = record("wait");
  const work = async (): Promise<void> => {
    await locks.tryAcquire("a", { shared: true });
    await settled(locks.acquire("a", { waitMs: 0, atMost: 2 }));
    await settled(locks.acquire("a", { signal: AbortSignal.abort() }));
    await locks.using("a", () => 1, { reentrant: true });
  };
  await locks.using("a", work, { reentrant: true });
  await locks.close();
  await settled(locks.acquire("a"));
  await clock.advance(0);
  expect(seen).toMatchObject([
    { result: "granted" },
    { result: "held", mode: "shared" },
    { result: "failed", code: "WAIT_TIMEOUT", mode: "semaphore" },
    { result: "failed", code: "ABORTED" },
    { result: "reentered" },
    { result: "failed", code: "PROVIDER_CLOSED" },
  ]);
});

test("detached and lost leases report their hold time to their own caller", async () => {
  const { clock, locks, other } = twoClients();
  const seen = record("detached", "lost", "released");
  const lease = await request.run("A", () => locks.acquire("a"));
  await clock.advance(100);
  await request.run("B", () => locks.adopt(lease.detach()));
  await clock.advance(200);
  await other.breakLock("a", { any: true });
  expect(seen).toMatchObject([
    { channel: "detached", request: "A", heldMs: 100 },
    { channel: "lost", request: "B", heldMs: 200 },
  ]);
});

test("a lease that expires in a blocked event loop and is then released is reported as lost", async () => {
  const { clock, locks } = twoClients();
  const seen = record("lost", "released");
  const lease = await locks.acquire("a");
  clock.stall(12_000);
  await lease.release();
  await clock.advance(0);
  expect(seen).toMatchObject([{ channel: "lost", why: "expired", heldMs: 12_000 }]);
});

test("two copies of the package do not use the same lease id", async () => {
  const seen = record("granted");
  for (let copy = 0; copy < 2; copy += 1) {
    vi.resetModules();
    const { createLocks, memory } = await import("../../src/index.ts");
    await using locks = createLocks({ provider: memory() });
    await locks.using("a", () => undefined);
  }
  expect(new Set(seen.map(({ leaseId }) => leaseId)).size).toBe(2);
});
