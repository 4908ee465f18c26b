import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { expect, onTestFinished, test } from "vitest";
import { createLocks, type LockEvent } from "../../src/index.ts";
import { faultyProvider, settled } from "../support/faulty-provider.ts";
import { after } from "../support/two-clients.ts";

function record(channel: string): LockEvent[] {
  const messages: LockEvent[] = [];
  const listener = (message: unknown): void => void messages.push(message as LockEvent);
  subscribe(channel, listener);
  onTestFinished(() => void unsubscribe(channel, listener));
  return messages;
}

test.each([
  ["free", 0, { name: "a", result: "granted", waitedMs: 10 }],
  ["contended", 300, { name: "b", result: "granted", waitedMs: expect.closeTo(335, -2) }],
  ["held", 5_000, { name: "b", result: "failed", code: "WAIT_TIMEOUT", waitedMs: 1_000 }],
])("a set of %s names publishes one wait event", async (_, heldMs, expected) => {
  const provider = faultyProvider();
  const { clock, faults, inner } = provider;
  faults.acquire = (_, real) => after(clock, 10).then(real);
  const held = await createLocks({ provider: inner }).acquire("b");
  void after(clock, heldMs).then(held.release);
  const waits = record("holdfast:wait");
  const locks = createLocks({ provider, waitMs: 1_000, backoffMsMax: 10 });
  const call = settled(locks.usingAll(["c", "b", "a"], () => undefined));
  await clock.advance(5_000);
  await call;
  expect(waits).toMatchObject([expected]);
});

test("each lease of a set has its own leaseId, and a nested set counts as reentered", async () => {
  const [waits, grants] = [record("holdfast:wait"), record("holdfast:granted")];
  const locks = createLocks({ provider: faultyProvider() });
  const reentrant = { reentrant: true };
  const nested = () => locks.usingAll(["a", "b"], () => undefined, reentrant);
  await locks.usingAll(["a", "b"], nested, reentrant);
  expect(waits).toMatchObject([{ result: "granted" }, { result: "reentered" }]);
  expect(new Set(grants.map(({ leaseId }) => leaseId)).size).toBe(2);
});
