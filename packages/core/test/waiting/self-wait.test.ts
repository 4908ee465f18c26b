import { expect, onTestFinished, test, vi } from "vitest";
import { settled } from "../support/faulty-provider.ts";
import { after, twoClients } from "../support/two-clients.ts";

function setUp(options: Parameters<typeof twoClients>[0] = {}) {
  const warnings: string[] = [];
  const spy = vi.spyOn(process, "emitWarning").mockImplementation((message, details) => {
    if (details?.code === "HOLDFAST_WAITS_FOR_ITSELF") warnings.push(String(message));
  });
  onTestFinished(() => spy.mockRestore());
  return { ...twoClients(options), warnings };
}

test.each([
  ["exclusive", {}],
  ["read", { shared: true }],
])("a call inside the callback of its own %s lock causes one warning", async (name, options) => {
  const { clock, locks, warnings } = setUp();
  const nested = () => after(clock, 100).then(() => locks.using(name, () => 1));
  void settled(locks.using(name, nested, options));
  await clock.advance(15_000);
  expect(warnings).toEqual([expect.stringContaining(`lock "${name}"`)]);
  await clock.advance(120_000);
  expect(warnings).toHaveLength(1);
});

test("the timeout of a nested call points to reentrancy", async () => {
  const { clock, locks } = setUp();
  const outer = locks.using("short", () => locks.using("short", () => 1, { waitMs: 500 }));
  const failure = expect(outer).rejects.toThrow(/in this process; a nested call needs `reentrant/);
  await clock.advance(1_000);
  await failure;
});

test("a caller that acquires its own lock again causes a warning, also behind many waiters", async () => {
  const { clock, locks, warnings } = setUp();
  const [first] = Array.from({ length: 100 }, () => locks.acquire("twice"));
  await using _lease = await first;
  void settled(locks.acquire("twice"));
  await clock.advance(15_000);
  expect(warnings).toEqual([
    'a call has waited over 10 s for lock "twice", which this process holds; it may be waiting for its own caller',
  ]);
});

test("a second candidate for leadership causes no warning", async () => {
  const { clock, locks, warnings } = setUp();
  const candidate = () => locks.lead("leader", () => after(clock, 60_000));
  const first = candidate();
  await clock.advance(1_000);
  await Promise.all([first, candidate(), clock.advance(130_000)]);
  expect(warnings).toEqual([]);
});

test("a long queue that advances causes no warning", async () => {
  const { clock, locks, warnings } = setUp();
  for (let count = 0; count < 20; count += 1) {
    void locks.using("advancing", () => after(clock, 8_000));
    await clock.advance(1_000);
  }
  await clock.advance(160_000);
  expect(warnings).toEqual([]);
});

test("slow callbacks that were queued together cause no warning", async () => {
  const { clock, locks, warnings } = setUp();
  const jobs = [1, 2, 3].map(() => locks.using("together", () => after(clock, 60_000)));
  await Promise.all([...jobs, clock.advance(200_000)]);
  expect(warnings).toEqual([]);
});

test("a wait for another process, a minimum hold or a permit causes no warning", async () => {
  const { clock, locks, other, warnings } = setUp();
  void other.using("remote", () => after(clock, 60_000));
  await locks.using("minimum", () => 1, { minHoldMs: 60_000 });
  const permit = () => locks.using("permits", () => after(clock, 60_000), { atMost: 2 });
  void Promise.all([permit(), permit()]);
  await clock.advance(100);
  void Promise.all([locks.using("remote", () => 1), locks.using("minimum", () => 1), permit()]);
  await clock.advance(130_000);
  expect(warnings).toEqual([]);
});

test("slow holders of many names cause few warnings, and do not hide a later deadlock", async () => {
  const { clock, locks, warnings } = setUp();
  for (let id = 0; id < 10; id += 1) {
    void locks.using(`slow/${id}`, () => after(clock, 15_000));
    await clock.advance(100);
    await Promise.all([locks.using(`slow/${id}`, () => 1), clock.advance(16_000)]);
  }
  expect(warnings).toHaveLength(1);
  void settled(locks.using("later", () => locks.using("later", () => 1)));
  await clock.advance(25_000);
  expect(warnings[1]).toContain('lock "later"');
});
