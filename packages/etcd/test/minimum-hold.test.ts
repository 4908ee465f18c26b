import { createLocks } from "@holdfast/core";
import { type EtcdServer, startEtcd, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { spyOnWarnings } from "../../../test/support/spy-on-warnings.ts";
import { openOn, request, take } from "./requests.ts";

let server: EtcdServer;

beforeAll(async () => {
  server = await startEtcd();
});

afterAll(() => server.stop());

const open = () => createLocks({ provider: openOn(server, 10_000) });

async function expectHeldFor50Seconds(name: string): Promise<void> {
  await using locks = open();
  const { remainingMs } = await locks.inspect(name);
  expect(remainingMs).toBeGreaterThan(35_000);
  expect(remainingMs).toBeLessThanOrEqual(50_000);
}

test.each([
  ["an exclusive lock", {}],
  ["a read lock", { shared: true }],
  ["a permit", { atMost: 3, ttlMs: 60_000 }],
  ["an unrenewed lock with a longer TTL", { renew: false, ttlMs: 300_000 }],
])("the minimum hold of %s is not rounded up and survives close()", async (name, options) => {
  const locks = open();
  await locks.using(name, () => {}, { ...options, minHoldMs: 50_000 });
  await locks.close();
  await expectHeldFor50Seconds(name);
});

test("a final renewal by another process sets the TTL of an adopted lock", async () => {
  {
    await using giver = openOn(server, 10_000);
    await using taker = openOn(server, 10_000);
    const claim = request("adopted", { ttlMs: 200_000 });
    await take(giver, claim);
    await taker.renew([{ ...claim, ttlMs: 50_000, isFinal: true }]);
  }
  await expectHeldFor50Seconds("adopted");
});

test("a minimum hold is renewed during a NOSPACE alarm, warns, and is stored afterwards", async () => {
  const warn = spyOnWarnings();
  const provider = openOn(server, 10_000);
  const renew = vi.spyOn(provider, "renew");
  await using locks = createLocks({ provider, ttlMs: 16_000, releaseTimeoutMs: 100 });
  const alarm = (action: string) =>
    server.ask("/v3/maintenance/alarm", { action, memberID: 0, alarm: "NOSPACE" });
  await locks.once("full", () => alarm("ACTIVATE"), { everyMs: 300_000 });
  await until("the lock is renewed", async () => {
    const outcomes = await Promise.all(renew.mock.results.map(({ value }) => value));
    return outcomes.some(([outcome]) => outcome.status === "renewed");
  });
  await until("it warns", () => warn.mock.calls.join().includes("NOSPACE"));
  await alarm("DEACTIVATE");
  await until(
    "the hold is stored",
    async () => ((await locks.inspect("full")).remainingMs ?? 0) > 100_000,
  );
});
