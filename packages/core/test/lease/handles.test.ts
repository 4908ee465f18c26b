import { expect, onTestFinished, test, vi } from "vitest";
import { createLocks, type LockError } from "../../src/index.ts";
import { faultyProvider } from "../support/faulty-provider.ts";

function setUp(options = {}) {
  const provider = faultyProvider();
  const locks = createLocks({ provider, ttlMs: 3_000, renew: false, ...options });
  return { provider, locks, clock: provider.clock };
}

/** sentAt + ttl − (1 % + 2) − 1 %. */
const DEADLINE_MS = 2_938;

test("G-02 a lease has one signal, which aborts even if it was read early", async () => {
  const { locks, clock } = setUp();
  const lease = await locks.acquire("a");
  const { signal } = lease;
  expect(lease.signal).toBe(signal);
  await clock.advance(DEADLINE_MS);
  expect(signal.aborted).toBe(true);
  expect(lease.signal).toBe(signal);
});

test("G-02 a lease ends exactly at its deadline, before any timer runs", async () => {
  const { locks, clock } = setUp();
  const lease = await locks.acquire("a");
  clock.stall(DEADLINE_MS - 1);
  lease.assertValid();
  expect(lease.validForMs).toBe(1);
  clock.stall(1);
  expect(lease.validForMs).toBe(0);
  expect(() => lease.assertValid()).toThrow(/expired/);
  expect((lease.signal.reason as LockError).why).toBe("expired");
});

test("G-02 a released lease does not reflect the state of the next lease", async () => {
  const { locks, clock } = setUp();
  const first = await locks.acquire("a");
  const next = locks.acquire("a");
  await first.release();
  let isNotified = false;
  (await next).signal.addEventListener("abort", () => {
    isNotified = true;
  });
  clock.stall(DEADLINE_MS);
  expect(() => first.assertValid()).toThrow(/was released/);
  expect(isNotified).toBe(false);
});

test("G-02 a lost lease keeps its first loss reason", async () => {
  const { provider, locks } = setUp();
  const lease = await locks.acquire("a");
  provider.faults.renew = async () => [{ status: "lost", why: "deleted" }];
  await lease.renew().catch(() => undefined);
  for (const call of [() => lease.renew(), async () => lease.assertValid()]) {
    await expect(call()).rejects.toMatchObject({ why: "deleted", message: /was lost: deleted/ });
  }
  expect(await lease.release()).toBe("absent");
});

test("G-02 the signal of a polyfilled AbortController aborts at the deadline", async () => {
  class PlainSignal extends EventTarget {
    aborted = false;
    reason: unknown = undefined;
  }
  class PlainController {
    readonly signal = new PlainSignal();
    abort(reason: unknown): void {
      Object.assign(this.signal, { aborted: true, reason }).dispatchEvent(new Event("abort"));
    }
  }
  vi.stubGlobal("AbortController", PlainController);
  onTestFinished(() => void vi.unstubAllGlobals());
  const { locks, clock } = setUp();
  const signals = [(await locks.acquire("a")).signal, (await locks.acquireAll(["b", "c"])).signal];
  expect(signals.map(({ aborted }) => aborted)).toEqual([false, false]);
  await clock.advance(DEADLINE_MS);
  const lost = { aborted: true, reason: { code: "LEASE_LOST" } };
  expect(signals).toMatchObject([lost, lost]);
});
