import { expect, test } from "vitest";
import { createLocks, type LockError } from "../../src/index.ts";
import { type Fault, faultError } from "../../src/provider.ts";
import { type FaultyProvider, faultyProvider, settled } from "../support/faulty-provider.ts";
import { after } from "../support/two-clients.ts";

function setUp() {
  const provider = faultyProvider();
  return { provider, locks: createLocks({ provider }), clock: provider.clock };
}

function fault(details: Partial<Fault> = {}): LockError {
  return faultError("faulty", {
    kind: "passing",
    reason: "MOVED",
    text: "stale route",
    ...details,
  });
}

function failFirst(provider: FaultyProvider, error: LockError): void {
  provider.faults.acquire = (_, real) => {
    delete provider.faults.acquire;
    if (error.outcome === "unknown") real();
    return Promise.reject(error);
  };
}

test.each(["passing", "unknown"] as const)(
  "G-18 once runs its job after one %s fault",
  async (kind) => {
    const { provider, locks, clock } = setUp();
    failFirst(provider, fault({ kind }));
    const result = locks.once("a", () => 42, { everyMs: 50_000 });
    await clock.advance(100);
    expect(await result).toEqual({ ran: true, value: 42 });
    expect(provider.acquires).toHaveLength(2);
  },
);

test("G-18 a repeated once skips a job that another process has run meanwhile", async () => {
  const { provider, locks, clock } = setUp();
  failFirst(provider, fault());
  const result = locks.once("a", () => "second", { everyMs: 50_000 });
  await createLocks({ provider }).once("a", () => "first", { everyMs: 50_000 });
  await clock.advance(100);
  expect(await result).toEqual({ ran: false });
});

test("G-18 an attempt that may still hold the lock fails instead of reporting a holder", async () => {
  const { provider, locks, clock } = setUp();
  failFirst(provider, fault({ kind: "unknown" }));
  provider.faults.release = () => "unknown";
  const result = settled(locks.tryAcquire("a"));
  await clock.advance(100);
  expect((await result).error).toMatchObject({ code: "BACKEND_UNAVAILABLE", outcome: "unknown" });
  expect(provider.acquires).toHaveLength(1);
});

test.each([
  { tookMs: 0, requestCount: 3, limitMs: 400 },
  { tookMs: 1_000, requestCount: 2, limitMs: 2_100 },
])(
  "G-18 in an outage whose requests fail after $tookMs ms, an attempt fails after $requestCount requests",
  async ({ tookMs, requestCount, limitMs }) => {
    const { provider, locks, clock } = setUp();
    provider.faults.acquire = () => after(clock, tookMs).then(() => Promise.reject(fault()));
    const result = settled(locks.acquire("a", { waitMs: 0 }));
    await clock.advance(limitMs);
    expect((await result).error?.code).toBe("BACKEND_UNAVAILABLE");
    expect(provider.acquires).toHaveLength(requestCount);
  },
);

test.each<Partial<Fault>>([{ kind: "permanent" }, { retryAfterMs: 30_000 }])(
  "a fault with %o is not repeated",
  async (details) => {
    const { provider, locks } = setUp();
    const error = fault(details);
    failFirst(provider, error);
    expect((await settled(locks.tryAcquire("a"))).error?.code).toBe(error.code);
    expect(provider.acquires).toHaveLength(1);
  },
);

test.each(["tryAcquire", "acquire"] as const)(
  "G-18 %s waits for the delay that the server requests",
  async (method) => {
    const { provider, locks, clock } = setUp();
    failFirst(provider, fault({ retryAfterMs: 2_000 }));
    const result = locks[method]("a");
    await clock.advance(1_999);
    expect(provider.acquires).toHaveLength(1);
    await clock.advance(1);
    expect(await result).toBeDefined();
  },
);

test("close() ends the delay before a repeat", async () => {
  const { provider, locks, clock } = setUp();
  failFirst(provider, fault({ retryAfterMs: 2_000 }));
  const result = settled(locks.tryAcquire("a"));
  await clock.advance(1);
  await locks.close();
  expect((await result).error?.code).toBe("PROVIDER_CLOSED");
  expect(provider.acquires).toHaveLength(1);
});

test("G-18 inspect is repeated, but a breakLock that may have been applied is not", async () => {
  const provider = faultyProvider();
  const calls: string[] = [];
  const failOnce = <Value>(method: string, value: Value) => {
    return async (): Promise<Value> => {
      const isFirst = !calls.includes(method);
      calls.push(method);
      if (isFirst) throw fault({ kind: "unknown" });
      return value;
    };
  };
  const inspect = failOnce("inspect", { name: "a", held: false });
  const locks = createLocks({
    provider: { ...provider, inspect, breakLock: failOnce("break", true) },
  });
  const results = Promise.all([locks.inspect("a"), settled(locks.breakLock("a", { any: true }))]);
  await provider.clock.advance(1_000);
  expect(await results).toMatchObject([{ held: false }, { error: { outcome: "unknown" } }]);
  expect(calls).toEqual(["inspect", "break", "inspect"]);
});

test("G-18 an attempt is repeated if the second try of its cleanup finds nothing to release", async () => {
  const { provider, locks, clock } = setUp();
  provider.faults.acquire = (_, real) =>
    provider.acquires.length > 1 ? real() : Promise.reject(fault({ kind: "unknown" }));
  provider.faults.release = (_, real) => (provider.releases.length > 1 ? real() : "unknown");
  const result = locks.tryAcquire("a");
  await clock.advance(100);
  expect(await result).toBeDefined();
});

test("breakLock is not repeated after close()", async () => {
  const provider = faultyProvider();
  let requestCount = 0;
  const breakLock = async (): Promise<boolean> => {
    requestCount += 1;
    throw fault();
  };
  const locks = createLocks({ provider: { ...provider, breakLock } });
  const result = settled(locks.breakLock("a", { any: true }));
  await locks.close();
  await provider.clock.advance(1_000);
  expect([(await result).error?.code, requestCount]).toEqual(["PROVIDER_CLOSED", 1]);
});

test("G-18 a refusal that the votes of a failed quorum attempt may have caused is not reported", async () => {
  const { provider, locks, clock } = setUp();
  provider.faults.acquire = (_, real) => {
    delete provider.faults.acquire;
    real();
    return { granted: false, why: "no-quorum", votes: [], outcome: "unknown" };
  };
  provider.faults.release = (_, real) => after(clock, 1_000).then(real);
  const result = locks.tryAcquire("a");
  await clock.advance(1_000);
  expect(await result).toBeDefined();
  expect(provider.acquires).toHaveLength(3);
});
