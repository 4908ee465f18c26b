import { expect, test, vi } from "vitest";
import { memory } from "../../built-in/memory/memory-provider.ts";
import { noop } from "../../built-in/noop.ts";
import type { LockProvider } from "../../provider/provider.ts";
import { resolveLocksOptions, type Settings } from "../options/settings.ts";
import { NameQueues } from "./name-queues.ts";

function made(provider: LockProvider = memory()): { queues: NameQueues; settings: Settings } {
  const settings = resolveLocksOptions({ provider });
  return { queues: new NameQueues(settings), settings };
}

/** How many of the names `0` to `count − 1` are known. */
function knownCount(queues: NameQueues, count: number): number {
  return Array.from({ length: count }, (_, index) => queues.find(`${index}`)).filter(Boolean)
    .length;
}

test("about 1,000 idle names are cached, and then evicted together", () => {
  const { queues } = made();
  for (let index = 0; index < 1_024; index += 1) queues.open(`${index}`);
  expect(knownCount(queues, 1_024)).toBe(1_024);
  expect(queues.all()).toEqual([]);
  queues.open("1024");
  expect(knownCount(queues, 1_025)).toBe(1);
  for (let index = 0; index < 1_023; index += 1) queues.open(`${index}`);
  expect(knownCount(queues, 1_025)).toBe(1_024);
});

test("eviction keeps busy queues, and runs again when the number of queues has doubled", async () => {
  const { queues, settings } = made();
  for (let index = 0; index < 1_024; index += 1) {
    await queues.open(`${index}`).join("wait", settings.defaults);
  }
  queues.open("1024");
  // No queue was removed, so the next sweep happens at twice the count.
  for (let index = 1_025; index < 2_048; index += 1) queues.open(`${index}`);
  expect(knownCount(queues, 2_048)).toBe(2_048);
  queues.open("2048");
  expect(knownCount(queues, 2_049)).toBe(1_025);
  expect(queues.all()).toHaveLength(1_024);
  for (const { held } of queues.all()) held.releaseAll();
  queues.renewer.stop();
});

test("with the noop provider, each call has its own queue, which is tracked until it is idle", async () => {
  using _noopWarning = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const { queues, settings } = made(noop());
  const [first, second] = [queues.open("a"), queues.open("a")];
  expect(queues.find("a")).toBeUndefined();
  const leases = await Promise.all(
    [first, second].map((queue) => queue.join("wait", settings.defaults)),
  );
  expect(queues.all()).toEqual([first, second]);
  await leases[0]?.release();
  expect(queues.all()).toEqual([second]);
  await leases[1]?.release();
  expect(queues.all()).toEqual([]);
  queues.renewer.stop();
});

test("waiters are counted across all names", async () => {
  const { queues, settings } = made();
  const held = await queues.open("a").join("wait", settings.defaults);
  const queue = queues.find("a");
  expect([queue?.isBusy, queue?.waiterCount]).toEqual([true, 0]);
  const waiting = queue?.join("wait", settings.defaults);
  expect(queue?.waiterCount).toBe(1);
  await held?.release();
  await (await waiting)?.release();
  expect([queue?.isBusy, queue?.waiterCount, queues.all()]).toEqual([false, 0, []]);
  queues.renewer.stop();
});

test("the queue of a free name is removed with its lease", async () => {
  const { queues, settings } = made();
  const lease = await queues.open("a").join("wait", settings.defaults);
  expect(queues.find("a")).toBeDefined();
  await lease?.release();
  expect(queues.find("a")).toBeUndefined();
});

test("the queues of a burst are evicted when they become idle, although they have a history", async () => {
  const provider = memory();
  // On a backend with a polled queue, every name remembers its last release.
  const capabilities = { ...provider.capabilities, waiting: "poll" };
  const { queues, settings } = made(Object.assign(provider, { capabilities }));
  const names = Array.from({ length: 10_000 }, (_, index) => `${index}`);
  const leases = await Promise.all(
    names.map((name) => queues.open(name).join("wait", settings.defaults)),
  );
  for (const lease of leases.slice(10)) await lease?.release();
  expect(knownCount(queues, 10_000)).toBeLessThanOrEqual(1_024);
  expect(queues.all()).toHaveLength(10);
  for (const { held } of queues.all()) held.releaseAll();
  queues.renewer.stop();
});

test("queries about a name neither create nor run its dispatcher", async () => {
  const provider: LockProvider = memory();
  const response = Promise.withResolvers<void>();
  const tryAcquire = provider.tryAcquire.bind(provider);
  provider.tryAcquire = (request) => response.promise.then(() => tryAcquire(request));
  const { queues, settings } = made(provider);
  const queue = queues.open("a");
  using startWaiting = vi.spyOn(queue, "startWaiting");
  const reader = { atMost: Number.POSITIVE_INFINITY, units: 1 };
  const query = () => ({
    hasWaiter: queue.hasWaiter(() => true, 1),
    wouldWait: [queue.wouldWait(undefined), queue.wouldWait(reader)],
    defersRequest: queue.defersRequest(reader),
  });
  const pending = queue.join("wait", { ...settings.defaults, share: reader });
  expect(query()).toEqual({ hasWaiter: true, wouldWait: [true, false], defersRequest: true });
  response.resolve();
  const lease = await pending;
  expect(query()).toEqual({ hasWaiter: false, wouldWait: [true, false], defersRequest: false });
  expect(startWaiting).not.toHaveBeenCalled();
  await lease?.release();
});
