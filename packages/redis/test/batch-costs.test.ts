import { createLocks } from "@holdfast/core";
import type { AcquireRequest, Grant } from "@holdfast/core/provider";
import { type RedisServer, startRedis, until } from "@holdfast/test-servers";
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { redis } from "../src/index.ts";
import { RECORD } from "./evicting-server.ts";
import { type AnyRedis, faultOf, request, take } from "./requests.ts";

const COUNT = 40;
const READ = { name: "book", share: { atMost: Number.POSITIVE_INFINITY, units: 1 } };

let server: RedisServer;

beforeAll(async () => {
  server = await startRedis();
});

afterAll(() => server.stop());

beforeEach(async () => {
  await server.command("FLUSHALL");
  // Keeps the scripts from reading the eviction policy, which they otherwise do once a second.
  await server.command("SET", RECORD, "", "PX", 600_000);
  // After a stall of 10 ms, core lets the event loop run, which would split a burst into two batches.
  const uptime = vi.spyOn(process, "uptime").mockReturnValue(0);
  return () => uptime.mockRestore();
});

function requests(prefix: string, more: Partial<AcquireRequest> = {}): AcquireRequest[] {
  return Array.from({ length: COUNT }, (_, at) => request(`${prefix}-${at}`, more));
}

function takeEach(provider: AnyRedis, some: readonly AcquireRequest[]): Promise<Grant[]> {
  return Promise.all(some.map((each) => take(provider, each)));
}

function releaseEach(provider: AnyRedis, some: readonly AcquireRequest[]) {
  return Promise.all(some.map((each) => provider.release({ ...each, inDoubt: false })));
}

/** Returns a provider that has just seen a burst, and therefore sends the next as one command. */
async function busyProvider(): Promise<AnyRedis> {
  const provider = redis({ url: server.url, commandTimeoutMs: 60_000, restartGuardMs: 0 });
  onTestFinished(() => provider[Symbol.asyncDispose]());
  await provider.ping();
  const warm = requests("warm");
  await takeEach(provider, warm);
  await releaseEach(provider, warm);
  return provider;
}

/** Returns the result of `work`, and how often the server ran each command meanwhile. */
async function counted<Result>(work: () => Promise<Result>) {
  await server.command("CONFIG", "RESETSTAT");
  const result = await work();
  const stats = String(await server.command("INFO", "commandstats"));
  const lines = [...stats.matchAll(/cmdstat_(?!config)(\w+):calls=(\d+)/g)];
  return {
    result,
    calls: Object.fromEntries(lines.map(([, name, count]) => [name, Number(count)])),
  };
}

function expectRising(grants: readonly Grant[]): void {
  const tokens = grants.map(({ fencingToken }) => Number(fencingToken));
  expect(tokens).toEqual([...new Set(tokens)].sort((a, b) => a - b));
}

test("the batches of several clients run one command per free lock", async () => {
  const providers = [await busyProvider(), await busyProvider(), await busyProvider()];
  const { result, calls } = await counted(() =>
    Promise.all(providers.map((provider, at) => takeEach(provider, requests(`n${at}`)))),
  );
  expect(calls).toEqual({ evalsha: 3, pttl: 3, exists: 3, mget: 3, time: 3, set: 3 * (COUNT + 1) });
  expectRising(result.sort(([a], [b]) => Number(a?.fencingToken) - Number(b?.fencingToken)).flat());
});

test("on a server that can evict, a batch adds one command per free lock, and changes the record once", async () => {
  await server.command("CONFIG", "SET", "maxmemory-policy", "volatile-lru");
  onTestFinished(
    async () => void (await server.command("CONFIG", "SET", "maxmemory-policy", "noeviction")),
  );
  await server.command("DEL", RECORD);
  const provider = await busyProvider();
  await take(provider, request("held", { ttlMs: 600_000 }));
  await takeEach(provider, requests("again"));
  const some = requests("n");
  const taken = await counted(() => takeEach(provider, some));
  expect(taken.calls).toMatchObject({ evalsha: 1, zrank: COUNT, zadd: 1, time: 1, set: COUNT + 1 });
  const released = await counted(() => releaseEach(provider, some));
  expect(released.calls).toEqual({
    evalsha: 1,
    pttl: 1,
    zscore: 1,
    mget: 2,
    exists: 1,
    del: 1,
    zrem: 1,
  });
});

test.each([
  ["a flush", () => server.command("FLUSHALL")],
  ["a restart", () => server.restart({ keepData: false })],
  [
    "a jump of the counter past the clock",
    () => server.command("INCRBY", "holdfast:fence", "3600000000"),
  ],
])("G-04 the tokens of batches keep rising after %s", async (_name, happen) => {
  const grants: Grant[] = [];
  for (const [at, more] of [{}, READ, {}].entries()) {
    const provider = await busyProvider();
    grants.push(...(await takeEach(provider, requests(`before${at}`))));
    await happen();
    await until("it is connected", () =>
      provider.ping().then(
        () => true,
        () => false,
      ),
    );
    grants.push(...(await takeEach(provider, requests(`after${at}`, more))));
    expect(await server.command("GET", "holdfast:fence")).toBe(`${grants.at(-1)?.fencingToken}`);
  }
  expectRising(grants);
});

test.each([{}, READ])("G-01 a batch grants nothing during a restart guard: %j", async (more) => {
  const provider = await busyProvider();
  const guard = "0".repeat(30) + (await server.command("GET", "holdfast:fence"));
  await server.command("SET", "holdfast:fence", guard);
  const responses = await Promise.all(requests("n", more).map((each) => provider.tryAcquire(each)));
  for (const response of responses) expect(response).toMatchObject({ why: "abstaining" });
  expect(await server.command("KEYS", "*{*")).toEqual([]);
  expect(await server.command("GET", "holdfast:fence")).toBe(guard);
});

test("a batch of readers enters with one ZADD, and costs one command per reader in each direction", async () => {
  const provider = await busyProvider();
  const readers = requests("", { ...READ, description: "reader" });
  const entered = await counted(() => takeEach(provider, readers));
  expect(entered.calls).toMatchObject({ evalsha: 1, zadd: 1, exists: 1, set: COUNT + 2 });
  expectRising(entered.result);
  const { holders, fencingToken } = await provider.inspect(READ.name);
  expect(holders).toMatchObject(readers.map(() => ({ units: 1, description: "reader" })));
  expect(fencingToken).toBe(entered.result[0]?.fencingToken);

  const left = await counted(() => releaseEach(provider, [...readers, request("", READ)]));
  expect(left.result).toEqual([...readers.map(() => "released"), "absent"]);
  expect(left.calls).toMatchObject({ evalsha: 1, zrem: COUNT + 1, del: 2, zrange: 2 });
  expect(left.calls).not.toHaveProperty("zscore");
  expect(await server.command("KEYS", "*{*")).toEqual([]);
});

test("the first permit of a name costs 9 commands, and its release 7", async () => {
  const provider = await busyProvider();
  const permits = requests("n", { share: { atMost: 3, units: 1 }, ttlMs: 60_000 });
  const perPermit = ({ evalsha, time, pttl, ...calls }: Record<string, number>): number => {
    expect([evalsha, time, pttl]).toEqual([1, 1, 1]);
    return Object.values(calls).reduce((sum, count) => sum + count) / COUNT;
  };
  expect(perPermit((await counted(() => takeEach(provider, permits))).calls)).toBe(9);
  for (const key of ["holdfast:{n-0}", "holdfast:{n-0}:s"]) {
    expect(Math.ceil(Number(await server.command("PTTL", key)) / 30_000)).toBe(2);
  }
  expect(perPermit((await counted(() => releaseEach(provider, permits))).calls)).toBe(7);
  expect(await server.command("KEYS", "*{*")).toEqual([]);
});

test("concurrent acquires of owned locks share one command", async () => {
  await using locks = createLocks({ provider: await busyProvider() });
  const owned = requests("n").map(({ name }) => locks.owned(name, "owner"));
  const { calls } = await counted(() =>
    Promise.all(owned.map((lock) => lock.acquire({ ttlMs: 60_000 }))),
  );
  expect(calls).toEqual({ evalsha: 1, pttl: 1, exists: 1, mget: 1, time: 1, set: COUNT + 1 });
});

test("a batch that is resent after NOSCRIPT omits the aborted acquire of an owner", async () => {
  const provider = await busyProvider();
  await server.command("SCRIPT", "FLUSH");
  const controller = new AbortController();
  const aborted = request("aborted", { isOwned: true, signal: controller.signal });
  const fault = faultOf(provider.tryAcquire(aborted));
  const others = requests("n", { isOwned: true });
  const granted = takeEach(provider, others);
  // Any other command sends the batch first.
  const pinged = provider.ping();
  controller.abort();
  expect(await fault).toMatchObject({ code: "ABORTED", outcome: "unknown" });
  for (const { name, holderId, fencingToken } of await granted) {
    expect(await server.command("GET", `holdfast:{${name}}`)).toContain(
      `${holderId}:${fencingToken}:`,
    );
  }
  await pinged;
  expect(await server.command("EXISTS", "holdfast:{aborted}")).toBe(0);
});

test.each([{}, { atMost: 3 }])(
  "concurrent calls of once set their holds with one command: %j",
  async (share) => {
    await using locks = createLocks({ provider: await busyProvider() });
    const everyMsOf = (at: number): number => 60_000 * (at + 1);
    const runEach = (prefix: string) =>
      Promise.all(
        requests(prefix).map(({ name }, at) =>
          locks.once(name, () => {}, { ...share, everyMs: everyMsOf(at) }),
        ),
      );
    await runEach("cached");
    expect((await counted(() => runEach("n"))).calls.evalsha).toBe(2);
    for (let at = 0; at < COUNT; at += 1) {
      const leftMs = Number(await server.command("PTTL", `holdfast:{n-${at}}`));
      expect(Math.round(leftMs / 60_000) * 60_000).toBe(everyMsOf(at));
    }
  },
);

test("each of several final renewals gets its own outcome", async () => {
  const provider = await busyProvider();
  const some = requests("n");
  await takeEach(provider, some.slice(1));
  const outcomes = await Promise.all(
    some.map((each) => provider.renew([{ ...each, isFinal: true }])),
  );
  expect(outcomes).toMatchObject(some.map((_, at) => [{ status: at === 0 ? "lost" : "renewed" }]));
});

test("each call of a batch keeps its own TTL and description", async () => {
  const provider = await busyProvider();
  const some = requests("n").map((each, at) => ({
    ...each,
    ...(at >= COUNT / 2 && { ...READ, name: `book-${at >> 1}` }),
    ttlMs: at % 8 < 3 ? 60_000 : 600_000,
    description: at % 8 < 5 ? "first" : "second",
  }));
  await takeEach(provider, some);
  for (const { name, holderId, ttlMs, description, share } of some) {
    const key = share ? `holdfast:{${name}}:s:${holderId}` : `holdfast:{${name}}`;
    expect(await server.command("GET", key)).toMatch(new RegExp(`:${description}$`));
    expect(Math.ceil(Number(await server.command("PTTL", key)) / 60_000) * 60_000).toBe(ttlMs);
  }
});

test.each([
  { firstMs: 600_000, repeatedMs: 60_000 },
  { firstMs: 60_000, repeatedMs: 600_000 },
])("G-01 a reader's repeated request in a batch has the longer TTL: %j", async (ttls) => {
  const provider = await busyProvider();
  const readers = requests("", { ...READ, ttlMs: ttls.repeatedMs });
  const repeated = readers[COUNT / 2] as AcquireRequest;
  await take(await busyProvider(), { ...repeated, ttlMs: ttls.firstMs });
  await takeEach(provider, readers);
  const endsAtMs = await server.command("ZSCORE", "holdfast:{book}:s", repeated.holderId);
  expect(Number(endsAtMs) - Date.now()).toBeGreaterThan(500_000);
});

test("G-06 a tombstone stops only its own reader in a batch", async () => {
  const provider = await busyProvider();
  const readers = requests("", READ);
  await provider.release({ ...(readers[7] as AcquireRequest), inDoubt: true });
  const results = await Promise.allSettled(readers.map((each) => provider.tryAcquire(each)));
  expect(results).toMatchObject(
    readers.map((_, at) =>
      at === 7 ? { reason: { code: "ABORTED" } } : { value: { granted: true } },
    ),
  );
});

test("G-07 a batch of readers does not pass a waiting writer, and hands the lock to it", async () => {
  const provider = await busyProvider();
  const readers = requests("", READ);
  await takeEach(provider, readers);
  const { signal } = new AbortController();
  const writer = (await busyProvider()).enqueue({ ...request(READ.name), signal });
  await until("the writer waits", async () => (await provider.inspect(READ.name)).waiters === 1);
  const late = await Promise.all(requests("", READ).map((each) => provider.tryAcquire(each)));
  expect(late.filter(({ granted }) => granted)).toEqual([]);
  await releaseEach(provider, readers);
  expect(await server.command("EXISTS", "holdfast:{book}:q")).toBe(0);
  expect(await writer).toMatchObject({ granted: true });
});
